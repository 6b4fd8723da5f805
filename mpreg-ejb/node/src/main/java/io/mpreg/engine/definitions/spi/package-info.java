/**
 * The format of a definitions file, read and written without a node. The configuration and the
 * import use it. Start at {@link io.mpreg.engine.definitions.spi.DefinitionsFile}.
 */
@NullMarked
package io.mpreg.engine.definitions.spi;

import org.jspecify.annotations.NullMarked;
