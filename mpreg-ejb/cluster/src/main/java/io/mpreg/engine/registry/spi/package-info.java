/**
 * The registry as the systems use it. Each system declares its kinds of definitions, and reads and
 * changes them. Start at {@link io.mpreg.engine.registry.spi.Registry}.
 */
@NullMarked
package io.mpreg.engine.registry.spi;

import org.jspecify.annotations.NullMarked;
