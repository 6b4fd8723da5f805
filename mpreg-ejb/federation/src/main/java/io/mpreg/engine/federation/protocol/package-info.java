/**
 * The messages between clusters, and their bytes. Links, link queues and the nodes behind a gateway
 * use them. Start at {@link io.mpreg.engine.federation.protocol.FederationMessage}.
 */
@NullMarked
package io.mpreg.engine.federation.protocol;

import org.jspecify.annotations.NullMarked;
