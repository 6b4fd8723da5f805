package io.mpreg.api.cache;

import java.util.Objects;
import java.util.Optional;

/**
 * The result of {@link CacheClient#warmFromPeers}.
 *
 * @param peer the node that supplied the entries; empty if there is no peer
 * @param fetched the number of entries added or updated
 * @param entries the number of entries in the region afterwards
 * @since 0.1
 */
public record PeerWarmUp(Optional<String> peer, long fetched, long entries) {
    public PeerWarmUp {
        Objects.requireNonNull(peer, "peer");
    }
}
