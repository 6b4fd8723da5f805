package io.mpreg.engine.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregClient;
import io.mpreg.api.MpregException;
import io.mpreg.api.Ulid;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.api.transaction.DeferredOperations;
import io.mpreg.api.transaction.TransactionClient;
import io.mpreg.engine.journal.SimJournal;
import io.mpreg.engine.node.ConfigKeys;
import io.mpreg.engine.node.LocalNode;
import io.mpreg.engine.system.NodeSettings;
import io.mpreg.engine.system.NodeStores;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.VirtualTime;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;

/** A whole node on a simulated disk and virtual time, which works only on the test's thread. */
public final class CrashableNode {
    final VirtualTime time = new VirtualTime();
    private final ArrayDeque<Runnable> tasks = new ArrayDeque<>();
    public final SimJournal disk =
            new SimJournal(new Platform(time, time, tasks::add, Thread::new));
    final DeferredOperations deferred = new DeferredOperations(Codecs.plain(), Clock.systemUTC());
    private final NodeSettings settings;
    private int life;
    public LocalNode node;
    MpregClient client;
    TransactionClient transactions;

    public CrashableNode() {
        this(Map.of());
    }

    CrashableNode(Map<String, String> keys) {
        settings = ConfigKeys.read(ConfigKeys.with(keys, "mpreg.node.id", "n")).node();
        start();
    }

    public void start() {
        tasks.clear();
        int own = ++life;
        Platform platform =
                new Platform(
                        time,
                        time,
                        task -> {
                            if (life == own) {
                                tasks.add(task);
                            }
                        },
                        Thread::new);
        node = LocalNode.start(settings, platform, new NodeStores(disk.store()));
        client = node.client("shop", Codecs.plain());
        transactions = client.transactions();
    }

    public void restart() {
        disk.losePower(new Random(life));
        start();
    }

    public void settle() {
        do {
            while (!tasks.isEmpty()) {
                tasks.remove().run();
            }
            disk.work();
        } while (!tasks.isEmpty());
    }

    public void advance(int seconds) {
        for (int i = 0; i < seconds; i++) {
            time.advance(Duration.ofSeconds(1));
            settle();
        }
    }

    DeferredOperation send(String queue, String text) {
        return deferred.send(queue, QueueMessage.of(text));
    }

    Ulid prepare(DeferredOperation... operations) {
        Ulid id = deferred.nextId();
        transactions.prepare(id, List.of(operations));
        return id;
    }

    List<String> waiting(String queue) {
        return client.queues().browse(queue, 10_000).stream()
                .map(one -> Codecs.plain().<String>decode(one.payload(), String.class))
                .toList();
    }

    /** Starts a consumer that settles nothing, and returns its growing list of deliveries. */
    List<Delivery<String>> receive(String queue) {
        List<Delivery<String>> got = new ArrayList<>();
        client.queues()
                .<String>consume(ConsumerSpec.of(queue).prefetch(1_000), String.class, got::add);
        settle();
        return got;
    }

    long metric(String name) {
        return ((Number) client.monitor().metrics().get(name)).longValue();
    }

    static void assertFails(ErrorCode code, Runnable action) {
        assertThatThrownBy(action::run)
                .isInstanceOfSatisfying(
                        MpregException.class,
                        e -> assertThat(e.code()).as(e.getMessage()).isEqualTo(code));
    }
}
