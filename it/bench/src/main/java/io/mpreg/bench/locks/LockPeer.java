package io.mpreg.bench.locks;

import io.mpreg.bench.peer.PeerLibrary;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** A third-party cluster with locks. */
public interface LockPeer extends AutoCloseable {

    /** Three members of Hazelcast, not started yet; empty if it is unavailable. */
    static Optional<LockPeer> hazelcast(Path root) throws Exception {
        String adapters = LockPeer.class.getPackageName() + ".hazelcast";
        Optional<ClassLoader> loader = new PeerLibrary(root, "hazelcast-cp").load(adapters);
        if (loader.isEmpty()) {
            return Optional.empty();
        }
        Thread.currentThread().setContextClassLoader(loader.get());
        Class<?> type = loader.get().loadClass(adapters + ".MemberLocks");
        return Optional.of((LockPeer) type.getConstructor().newInstance());
    }

    /** Starts the cluster and its clients, and returns a subject for each kind of lock. */
    List<LockSubject> start() throws Exception;

    @Override
    void close() throws InterruptedException;
}
