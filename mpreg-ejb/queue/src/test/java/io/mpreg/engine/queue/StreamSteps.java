package io.mpreg.engine.queue;

import io.mpreg.api.queue.Consumer;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.stream.StreamInfo;
import io.mpreg.api.stream.StreamPosition;
import io.mpreg.engine.queue.QueueFixture.Inbox;
import io.mpreg.engine.queue.live.LiveQueue;
import io.mpreg.engine.queue.spi.QueueEngineSettings;
import io.mpreg.engine.queue.stream.LiveStream;
import java.time.Duration;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;

/** Steps on the stream "s", which is in a {@link ScriptedStore}. */
final class StreamSteps extends QueueFixture {

    ScriptedStore store;

    /** The consumer that was attached last. */
    Consumer consumer;

    StreamSteps(QueueEngineSettings settings, long seed) {
        this(settings, seed, new ScriptedStore());
    }

    private StreamSteps(QueueEngineSettings settings, long seed, ScriptedStore store) {
        super(settings, seed, store);
        this.store = store;
    }

    StreamSteps() {
        this(QueueEngineSettings.defaults(), 1);
    }

    static ConsumerSpec group(String name) {
        return ConsumerSpec.of("s").group(name);
    }

    static ConsumerSpec fromFirst(String name) {
        return group(name).from(StreamPosition.FIRST);
    }

    static List<Long> offsets(Inbox inbox) {
        return inbox.all.stream().map(StreamSteps::offset).toList();
    }

    static long offset(Delivery<?> delivery) {
        return delivery.offset().orElse(-1);
    }

    LiveQueue queue() {
        return engine.served().get("s");
    }

    LiveStream stream() {
        return queue().stream().orElseThrow();
    }

    StreamInfo info() {
        return client.info("s").orElseThrow().stream().orElseThrow();
    }

    void create() {
        create(spec -> spec);
    }

    void create(UnaryOperator<QueueSpec.Builder> more) {
        client.create(more.apply(QueueSpec.builder("s").retainTime(Duration.ofDays(7))).build());
    }

    void configure(UnaryOperator<QueueSpec.Builder> change) {
        client.configure(change.apply(QueueSpec.builder("s")).build());
        settle();
    }

    /** Sends messages whose bodies are "m" and their index. */
    void send(int count) {
        send(count, i -> QueueMessage.of("m" + i));
    }

    void send(int count, IntFunction<QueueMessage> message) {
        for (int i = 0; i < count; i++) {
            var unused = client.sendAsync("s", message.apply(i));
        }
        settle();
    }

    Inbox holding(ConsumerSpec spec) {
        return consume(new Inbox(), spec);
    }

    Inbox acking(ConsumerSpec spec) {
        return consume(Inbox.acking(), spec);
    }

    private Inbox consume(Inbox inbox, ConsumerSpec spec) {
        consumer = inbox.on(client, spec);
        settle();
        return inbox;
    }

    /** Runs all writes and tasks, and validates the queues. */
    @Override
    void settle() {
        do {
            store.drive();
            runAll();
        } while (store.step());
        super.settle();
    }

    void tick() {
        pass(Duration.ofSeconds(1));
    }

    /** Starts again without the writes that are pending. */
    void crash() {
        store = store.crash();
        restart();
    }

    void stopAndStart() {
        engine.close();
        crash();
    }

    private void restart() {
        engine.close();
        tasks.clear();
        start(store);
    }
}
