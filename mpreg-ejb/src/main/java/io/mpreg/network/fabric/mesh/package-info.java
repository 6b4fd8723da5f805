/**
 * The WebSocket links between nodes: dialling, the handshake and the table of proven peers. JGroups
 * sends its messages over them. Start at {@link io.mpreg.network.fabric.mesh.Mesh}.
 */
@NullMarked
package io.mpreg.network.fabric.mesh;

import org.jspecify.annotations.NullMarked;
