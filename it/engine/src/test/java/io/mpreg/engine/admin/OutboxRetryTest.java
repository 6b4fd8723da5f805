package io.mpreg.engine.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.mpreg.api.cdi.config.ApplicationSettings;
import io.mpreg.api.cdi.node.Application;
import io.mpreg.api.cdi.node.NodeTracker;
import io.mpreg.api.cdi.outbox.JdbcOutbox;
import io.mpreg.api.cdi.outbox.TransactionRows;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.SendStrategy;
import io.mpreg.api.spi.Identity;
import io.mpreg.api.spi.NodeRegistry;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.api.transaction.DeferredOperations;
import io.mpreg.client.ClientThreads;
import io.mpreg.engine.admin.spi.RestRequest;
import io.mpreg.engine.admin.spi.RestResponse;
import io.mpreg.engine.node.ConfigKeys;
import io.mpreg.engine.node.LocalNode;
import io.mpreg.engine.queue.MemoryStore;
import io.mpreg.engine.system.NodeStores;
import io.mpreg.engine.time.Clock;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.ThreadTimers;
import io.mpreg.wire.json.Json;
import java.io.ByteArrayInputStream;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Hashtable;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import javax.naming.Context;
import javax.naming.spi.InitialContextFactory;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The retries of refused rows, through an application's table and relay into a real node. */
@Tag("slow")
class OutboxRetryTest {
    private final ExecutorService workers = Executors.newCachedThreadPool();
    private final ThreadTimers timers = new ThreadTimers(Thread::new);
    private LocalNode node;
    private Administration rest;
    private NodeTracker tracker;
    private JdbcOutbox outbox;

    /** A JNDI in which every name is the application's data source. */
    public static final class Naming implements InitialContextFactory {
        @Override
        public Context getInitialContext(Hashtable<?, ?> environment) {
            JdbcDataSource source = new JdbcDataSource();
            source.setURL("jdbc:h2:mem:outbox-retry;DB_CLOSE_DELAY=-1");
            return (Context)
                    Proxy.newProxyInstance(
                            getClass().getClassLoader(),
                            new Class<?>[] {Context.class},
                            (proxy, method, arguments) -> source);
        }
    }

    /** An application's threads, whose timers run a hundred times as fast. */
    private final class FastThreads implements ClientThreads {
        @Override
        public Executor callbacks() {
            return workers;
        }

        @Override
        public Runnable after(Duration delay, Runnable action) {
            return timers.schedule(delay.dividedBy(100), action)::cancel;
        }

        @Override
        public long millis() {
            return Clock.system().millis();
        }

        @Override
        public void close() {}
    }

    @BeforeEach
    void start(@TempDir Path data) {
        System.setProperty(Context.INITIAL_CONTEXT_FACTORY, Naming.class.getName());
        var keys =
                Map.of("mpreg.node.data-dir", data.toString(), "mpreg.queue.auto-create", "false");
        var settings = ConfigKeys.read(keys).node();
        Platform platform = new Platform(Clock.system(), timers, workers, Thread::new);
        node = LocalNode.start(settings, platform, new NodeStores(new MemoryStore()));
        rest = new Administration(node, settings, platform, List.of());
        Application shop =
                new Application(
                        "shop",
                        ApplicationSettings.read(key -> Optional.empty()),
                        new FastThreads(),
                        Runnable::run,
                        Codecs.standard(getClass().getClassLoader()));
        tracker = new NodeTracker(() -> shop);
        outbox = new JdbcOutbox("jdbc/shop", tracker, InstantSource.system(), work -> true);
    }

    private void commit(DeferredOperation operation) {
        TransactionRows rows = outbox.rows(Identity.NONE);
        rows.add(operation);
        rows.committed(List.of());
    }

    @AfterEach
    void stop() {
        outbox.stop();
        tracker.close();
        NodeRegistry.withdraw(node);
        rest.close();
        node.close();
        timers.close();
        workers.shutdownNow();
        System.clearProperty(Context.INITIAL_CONTEXT_FACTORY);
    }

    @Test
    void refusedRowsReachTheirQueueOnceWhenTheyAreRetried() {
        var operations =
                new DeferredOperations(
                        Codecs.plain(), InstantSource.system().withZone(ZoneOffset.UTC));
        // Without a node, nothing refuses these sends to a missing queue before they are rows.
        for (int i = 0; i < 3; i++) {
            commit(operations.send("mail", QueueMessage.of(i)));
        }
        NodeRegistry.publish(node);
        outbox.start();
        List<String> ids = awaitRefused(3);

        send("PUT", "/queues/mail", "");
        send("POST", "/outboxes/shop/retry", "{\"ids\":[\"" + ids.get(1) + "\"]}");
        assertThat(awaitRefused(2)).containsExactly(ids.get(0), ids.get(2));
        assertThat(queued()).containsExactly(ids.get(1));

        send("POST", "/outboxes/shop/retry", "");
        awaitRefused(0);
        assertThat(queued()).containsExactly(ids.get(1), ids.get(0), ids.get(2));
    }

    @Test
    void aRowForAFullQueueIsRetriedByItselfAndItsKeyFollowsIt() {
        var operations =
                new DeferredOperations(
                        Codecs.plain(), InstantSource.system().withZone(ZoneOffset.UTC));
        QueueClient queues = node.client("test", Codecs.plain()).queues();
        queues.create(QueueSpec.builder("full").maxDepth(1).build());
        queues.create(QueueSpec.named("mail"));
        queues.create(QueueSpec.named("stock"));
        queues.bind(QueueBinding.of("full", "created"));
        queues.bind(QueueBinding.of("mail", "created", "paid"));
        queues.bind(QueueBinding.of("stock", "counted"));
        queues.send("full", 0);
        NodeRegistry.publish(node);
        outbox.start();
        List<String> ids = new ArrayList<>();
        for (String topic : List.of("created", "counted", "paid", "counted")) {
            var row =
                    operations.sendVia(
                            topic, QueueMessage.of(1).orderingKey("k"), SendStrategy.FANOUT_ALL);
            commit(row);
            ids.add(row.id().toString());
            await().atMost(Duration.ofSeconds(60))
                    .until(() -> queues.browse("stock", 9).size() == ids.size() / 2);
        }
        assertThat(queued()).isEmpty();

        queues.purge("full");

        await().atMost(Duration.ofSeconds(60)).until(() -> queued().size() == 2);
        assertThat(queued()).containsExactly(ids.get(0), ids.get(2));
        awaitRefused(0);
    }

    /** Waits until the outbox has only a number of refused rows, and returns their ids. */
    private List<String> awaitRefused(int rows) {
        List<RestObject> outboxes =
                await().atMost(Duration.ofSeconds(60))
                        .until(
                                () -> send("GET", "/outboxes", "").rows("items"),
                                all ->
                                        !all.isEmpty()
                                                && all.get(0).number("waiting") == 0
                                                && all.get(0).number("refused") == rows);
        return outboxes.get(0).rows("refusals").stream().map(row -> row.text("id")).toList();
    }

    private List<String> queued() {
        return send("GET", "/queues/mail/messages", "").rows("items").stream()
                .map(row -> row.text("messageId"))
                .toList();
    }

    private RestObject send(String method, String path, String body) {
        var bytes = new ByteArrayInputStream(body.getBytes(StandardCharsets.UTF_8));
        RestResponse response =
                rest.answer(
                        RestFixture.OPERATOR, new RestRequest(method, path, "", Map.of(), bytes));
        assertThat(response.status()).as(response.body().text()).isLessThan(300);
        return RestObject.of(Json.message(response.body().bytes()));
    }
}
