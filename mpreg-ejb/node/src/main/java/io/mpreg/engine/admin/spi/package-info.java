/**
 * The values that enter and leave the REST API. The web module and the configuration use them.
 * Start at {@link io.mpreg.engine.admin.spi.RestRequest}.
 */
@NullMarked
package io.mpreg.engine.admin.spi;

import org.jspecify.annotations.NullMarked;
