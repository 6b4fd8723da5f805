package io.mpreg.bench.queue;

import io.mpreg.bench.peer.PeerFacts;
import io.mpreg.bench.peer.PeerLibrary;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A broker whose jars come from Maven. Each queue gets a server of its own, with its journal in the
 * given folder.
 */
public interface QueuePeer extends AutoCloseable {

    /** Artemis, not started yet; empty if it is unavailable. */
    static Optional<QueuePeer> artemis(Path root) throws Exception {
        String adapters = "io.mpreg.bench.queue.artemis";
        Optional<ClassLoader> loader = new PeerLibrary(root, "artemis").load(adapters);
        if (loader.isEmpty()) {
            return Optional.empty();
        }
        // Artemis finds its parts by the context class loader of the thread that starts it.
        Thread.currentThread().setContextClassLoader(loader.get());
        Class<?> type = loader.get().loadClass(adapters + ".ArtemisServer");
        return Optional.of((QueuePeer) type.getConstructor().newInstance());
    }

    /** Returns a queue in this process, used without a network. */
    Broker inProcess(Path folder, int bytes, AtomicLong acknowledged) throws Exception;

    /** Returns a queue in another process, used over a loopback port. */
    Broker overTcp(Path folder, int bytes, AtomicLong acknowledged) throws Exception;

    PeerFacts facts(boolean ownProcess);

    @Override
    void close() throws Exception;
}
