/**
 * One factory for each system of a node, and the settings and services that they share. The beans
 * call them in a server, and {@code LocalNode} in tests. Start at {@link
 * io.mpreg.engine.system.NodeServices}.
 */
@NullMarked
package io.mpreg.engine.system;

import org.jspecify.annotations.NullMarked;
