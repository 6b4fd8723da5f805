/**
 * The content of a registry and its changes, as they are stored and sent. The voters and the copies
 * both use it. Start at {@link io.mpreg.engine.registry.state.Definitions}.
 */
@NullMarked
package io.mpreg.engine.registry.state;

import org.jspecify.annotations.NullMarked;
