package io.mpreg.engine.released;

import static io.mpreg.engine.released.DataRecorder.HOUR;
import static io.mpreg.engine.released.DataRecorder.START;
import static io.mpreg.engine.released.DataRecorder.guaranteed;
import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.MpregClient;
import io.mpreg.api.Registration;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.monitor.Alert;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.Refusal;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.spi.ApplicationDeclarer;
import io.mpreg.api.stream.StreamPosition;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.engine.node.Archives;
import io.mpreg.engine.node.NodesOnFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The part of {@link DataRecorder} that records the receivers of edition 0.5: a function's queue,
 * declarations, an orphan, an inherited name, a queue's own retries, a dead letter's exception, and
 * a cursor in several records.
 */
final class ReceiverRecorder {
    static final FunctionSpec BILL =
            FunctionSpec.named("bill").topics("orders").publishTo("billed");
    static final SubscriptionSpec AUDIT =
            SubscriptionSpec.of("sales").durable("audit").persistent(true);
    static final ConsumerSpec READERS =
            ConsumerSpec.of("events").group("readers").from(StreamPosition.FIRST);

    /** The messages whose failures make a cursor larger than one record. */
    static final int FAILED_EVENTS = 300;

    private final NodesOnFiles nodes;
    private final MpregClient shop;

    private ReceiverRecorder(NodesOnFiles nodes) {
        this.nodes = nodes;
        this.shop = DataRecorder.newest(nodes, "a", "shop-1.1");
    }

    static void record(List<String> ids, Path archive) throws IOException {
        Path data = Files.createTempDirectory("mpreg-release");
        try (NodesOnFiles nodes = DataRecorder.start(data, ids, START)) {
            nodes.idle(Duration.ofSeconds(10));
            ReceiverRecorder recorder = new ReceiverRecorder(nodes);
            nodes.run(recorder::function);
            recorder.inheritedName();
            recorder.deadLetter();
            recorder.largeCursor();
            recorder.orphan();
            Archives.pack(data, archive);
        }
    }

    /** Starts a version of the shop with its durable receivers, and returns its stop. */
    static Runnable declare(NodesOnFiles nodes, String archive, String... receivers) {
        var declarer = (ApplicationDeclarer) DataRecorder.newest(nodes, "a", archive).schedules();
        Runnable stop = nodes.call(() -> declarer.declareReceivers("shop", List.of(receivers)));
        nodes.idle(Duration.ofSeconds(1));
        return stop;
    }

    static List<String> orphans(NodesOnFiles nodes) {
        nodes.idle(Duration.ofSeconds(60));
        return nodes.call(() -> nodes.client("a").monitor().alerts()).items().stream()
                .filter(alert -> alert.type().equals("orphan"))
                .map(Alert::subject)
                .toList();
    }

    private void function() {
        shop.queues().create(QueueSpec.named("bills"));
        shop.queues().bind(QueueBinding.of("bills", "billed"));
        shop.rpc().register(BILL, call -> "early").close();
        shop.topics().publish(guaranteed("orders", "tea"));
    }

    private void inheritedName() {
        MpregClient older = DataRecorder.user(nodes, "a", "ann", "shop-1.0", Codecs.plain());
        for (MpregClient version : List.of(older, shop)) {
            nodes.run(() -> version.topics().subscribe(AUDIT, String.class, one -> {}).close());
            nodes.idle(Duration.ofSeconds(1));
        }
        nodes.run(() -> shop.topics().publish(guaranteed("sales", "sold")));
    }

    /* Three retries are the default too, which the long retries of this consumer would replace. */
    private void deadLetter() {
        QueueClient queues = shop.queues();
        nodes.run(() -> queues.create(QueueSpec.builder("letters").maxRetries(3).build()));
        nodes.run(() -> queues.send("letters", "dead"));
        Registration consumer = nodes.call(() -> failLetters(queues));
        nodes.eventually(
                () -> assertThat(nodes.call(() -> queues.deadLetters("letters", 1))).hasSize(1));
        nodes.run(consumer::close);
    }

    static Registration failLetters(QueueClient queues) {
        return queues.<String>consume(
                ConsumerSpec.of("letters"),
                String.class,
                one -> {
                    throw new IllegalStateException("no address");
                });
    }

    private void largeCursor() {
        QueueClient queues = shop.queues();
        nodes.run(
                () ->
                        queues.create(
                                QueueSpec.builder("events")
                                        .retainTime(Duration.ofDays(7))
                                        .build()));
        AtomicInteger failed = new AtomicInteger();
        Registration consumer =
                nodes.call(
                        () ->
                                queues.<String>consume(
                                        READERS,
                                        String.class,
                                        one -> {
                                            one.nack(Refusal.delay(HOUR, reason(one.body())));
                                            failed.incrementAndGet();
                                        }));
        for (int event = 0; event < FAILED_EVENTS; event++) {
            String body = "e" + event;
            nodes.run(() -> queues.send("events", body));
        }
        nodes.eventually(() -> assertThat(failed).hasValue(FAILED_EVENTS));
        nodes.idle(Duration.ofSeconds(2));
        nodes.run(consumer::close);
    }

    static String reason(String event) {
        return (event + " has failed. ").repeat(8).strip();
    }

    private void orphan() {
        nodes.run(() -> shop.queues().create(QueueSpec.named("dropped")));
        nodes.run(() -> shop.queues().create(QueueSpec.named("declared")));
        nodes.run(declare(nodes, "shop-1.0", "group dropped", "group declared"));
        declare(nodes, "shop-1.1", "group declared");
        assertThat(orphans(nodes)).containsExactly("dropped");
    }
}
