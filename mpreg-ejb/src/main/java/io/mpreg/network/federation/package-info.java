/**
 * The sockets between clusters, dialled and accepted, and their credentials. The beans open them
 * for the engine's federation. Start at {@link io.mpreg.network.federation.FederationSockets}.
 */
@NullMarked
package io.mpreg.network.federation;

import org.jspecify.annotations.NullMarked;
