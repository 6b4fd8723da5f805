package io.mpreg.bench.queue.artemis;

import io.mpreg.bench.peer.PeerFacts;
import io.mpreg.bench.peer.PeerProcess;
import io.mpreg.bench.queue.Broker;
import io.mpreg.bench.queue.QueuePeer;
import io.mpreg.bench.queue.RawForce;
import io.mpreg.bench.server.Servers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.activemq.artemis.core.config.impl.ConfigurationImpl;
import org.apache.activemq.artemis.core.server.JournalType;
import org.apache.activemq.artemis.core.server.impl.ActiveMQServerImpl;

/** Artemis with the NIO journal, which is forced before non-transactional sends are confirmed. */
public final class ArtemisServer implements QueuePeer {

    private static final int PORT = 9490;
    private static final String IN_VM = "vm://0";

    private final List<AutoCloseable> servers = new ArrayList<>();

    /** Runs a broker with the arguments port, folder and buffer timeout. */
    public static void main(String[] args) throws Exception {
        start(
                url(Integer.parseInt(args[0])) + "?directDeliver=false",
                Path.of(args[1]),
                Integer.parseInt(args[2]));
        Thread.currentThread().join();
    }

    private static String url(int port) {
        return "tcp://127.0.0.1:" + port;
    }

    private static ActiveMQServerImpl start(String url, Path folder, int bufferNanos)
            throws Exception {
        ActiveMQServerImpl server =
                new ActiveMQServerImpl(
                        new ConfigurationImpl()
                                .setPersistenceEnabled(true)
                                .setSecurityEnabled(false)
                                .setJMXManagementEnabled(false)

                                // By default it blocks producers on a disk that is nine tenths
                                // full.
                                .setMaxDiskUsage(-1)
                                .setJournalType(JournalType.NIO)
                                .setJournalBufferTimeout_NIO(bufferNanos)
                                .setJournalSyncNonTransactional(true)
                                .setJournalSyncTransactional(true)
                                .setJournalDirectory(folder.resolve("journal").toString())
                                .setBindingsDirectory(folder.resolve("bindings").toString())
                                .setLargeMessagesDirectory(folder.resolve("large").toString())
                                .setPagingDirectory(folder.resolve("paging").toString())
                                .addAcceptorConfiguration("bench", url));
        server.start();
        return server;
    }

    /* Uses the measured force time, as "artemis create" does; the default is 3.3 ms. */
    private static int bufferNanos(Path folder) throws IOException {
        return RawForce.nanos(Files.createDirectories(folder));
    }

    @Override
    public Broker inProcess(Path folder, int bytes, AtomicLong acknowledged) throws Exception {
        servers.add(start(IN_VM, folder, bufferNanos(folder))::stop);
        return new ArtemisBroker(IN_VM, "vm", bytes, acknowledged);
    }

    @Override
    public Broker overTcp(Path folder, int bytes, AtomicLong acknowledged) throws Exception {
        int port = Servers.freePort(PORT);
        servers.add(
                PeerProcess.java(
                        ArtemisServer.class,
                        port,
                        folder.toString(),
                        Integer.toString(bufferNanos(folder))));
        return new ArtemisBroker(url(port), "tcp", bytes, acknowledged);
    }

    @Override
    public PeerFacts facts(boolean ownProcess) {
        return new PeerFacts(
                PeerFacts.versionOf(ActiveMQServerImpl.class),
                "forced before it is confirmed; NIO journal",
                ownProcess);
    }

    @Override
    public void close() throws Exception {
        for (AutoCloseable server : servers) {
            server.close();
        }
    }
}
