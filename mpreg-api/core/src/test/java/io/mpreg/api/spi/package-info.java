/** Tests of the registry and the bridge. */
@NullMarked
package io.mpreg.api.spi;

import org.jspecify.annotations.NullMarked;
