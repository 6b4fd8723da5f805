package io.mpreg.network.fabric.mesh;

import io.mpreg.engine.cluster.spi.Greetings;
import io.mpreg.engine.time.Platform;
import io.mpreg.network.fabric.proof.MemberCredentials;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;

/**
 * The configuration and the services of a mesh.
 *
 * @param failureTimeout the silence after which a peer counts as lost
 * @param tcp whether to ask peers for their TCP port
 * @param threads runs blocking work, each task on a thread of its own; drops tasks once the node
 *     has stopped
 */
public record MeshContext(
        PeerIdentity self,
        MemberCredentials credentials,
        Duration failureTimeout,
        boolean tcp,
        DialPolicy policy,
        Platform platform,
        Executor threads,
        MeshCounters counters,
        AtomicReference<Greetings> greetings,
        PeerReleases releases) {

    MeshHandshake handshake(boolean dials) {
        return new MeshHandshake(
                self,
                credentials.proofs(),
                platform.clock(),
                Objects.requireNonNull(greetings.get()),
                releases,
                dials);
    }
}
