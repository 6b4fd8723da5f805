/**
 * Messages between caches, their encoding, and the rules that order writes. Only the cluster and
 * member packages use them. Start at {@link io.mpreg.engine.cache.cluster.protocol.PeerMessage}.
 */
@NullMarked
package io.mpreg.engine.cache.cluster.protocol;

import org.jspecify.annotations.NullMarked;
