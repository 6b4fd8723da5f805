package io.mpreg.bench.queue.artemis;

import io.mpreg.bench.queue.BlockingSender;
import io.mpreg.bench.queue.Broker;
import io.mpreg.bench.queue.EmbeddedBroker;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.activemq.artemis.core.config.Configuration;
import org.apache.activemq.artemis.core.config.impl.ConfigurationImpl;
import org.apache.activemq.artemis.core.server.JournalType;
import org.apache.activemq.artemis.core.server.impl.ActiveMQServerImpl;

/**
 * Embedded Artemis with the NIO journal, which is forced before non-transactional sends are
 * confirmed.
 */
@SuppressWarnings("NullAway.Init") // start() sets the fields
public final class ArtemisServer implements EmbeddedBroker {

    private ActiveMQServerImpl server;
    private String tcp;

    @Override
    public void start(Path folder, int port, int forceNanos) throws Exception {
        tcp = "tcp://127.0.0.1:" + port;
        Configuration configuration =
                new ConfigurationImpl()
                        .setPersistenceEnabled(true)
                        .setSecurityEnabled(false)
                        .setJMXManagementEnabled(false)
                        .setJournalType(JournalType.NIO)
                        // Use the measured force time, as "artemis create" does; the default is 3.3
                        // ms.
                        .setJournalBufferTimeout_NIO(forceNanos)
                        .setJournalSyncNonTransactional(true)
                        .setJournalSyncTransactional(true)
                        .setJournalDirectory(folder.resolve("journal").toString())
                        .setBindingsDirectory(folder.resolve("bindings").toString())
                        .setLargeMessagesDirectory(folder.resolve("large").toString())
                        .setPagingDirectory(folder.resolve("paging").toString())
                        .addAcceptorConfiguration("vm", "vm://0")
                        .addAcceptorConfiguration("tcp", tcp);
        server = new ActiveMQServerImpl(configuration);
        server.start();
    }

    @Override
    public Broker inProcess(int bytes, AtomicLong acknowledged) throws Exception {
        return new ArtemisBroker("vm://0", "vm", bytes, acknowledged);
    }

    @Override
    public Broker overTcp(int bytes, AtomicLong acknowledged) throws Exception {
        return new ArtemisBroker(tcp, "tcp", bytes, acknowledged);
    }

    @Override
    public BlockingSender blocking(int bytes) throws Exception {
        return new ArtemisBlocking(server, "vm://0", bytes);
    }

    @Override
    public void close() throws Exception {
        server.stop();
    }
}
