package io.mpreg.engine.queue;

import io.mpreg.api.queue.Consumer;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.QueueClient;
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

/** A node with the stream "s" on a {@link ScriptedStore}. */
final class StreamFixture {

    final QueueFixture world;
    ScriptedStore store = new ScriptedStore();

    /** The consumer that was attached last. */
    Consumer consumer;

    StreamFixture(QueueEngineSettings settings, long seed) {
        world = new QueueFixture(settings, seed, store);
    }

    StreamFixture() {
        this(QueueEngineSettings.defaults(), 1);
    }

    static ConsumerSpec group(String name) {
        return ConsumerSpec.of("s").group(name);
    }

    static ConsumerSpec fromFirst(String name) {
        return group(name).from(StreamPosition.FIRST);
    }

    static List<Long> offsets(Inbox inbox) {
        return inbox.all.stream().map(StreamFixture::offset).toList();
    }

    static long offset(Delivery<?> delivery) {
        return delivery.offset().orElse(-1);
    }

    QueueClient client() {
        return world.client;
    }

    LiveQueue queue() {
        return world.engine.served().get("s");
    }

    LiveStream stream() {
        return queue().stream().orElseThrow();
    }

    StreamInfo info() {
        return client().info("s").orElseThrow().stream().orElseThrow();
    }

    void create() {
        create(spec -> spec);
    }

    void create(UnaryOperator<QueueSpec.Builder> more) {
        client().create(more.apply(QueueSpec.builder("s").retainTime(Duration.ofDays(7))).build());
    }

    /** Sends messages whose bodies are "m" and their index. */
    void send(int count) {
        send(count, i -> QueueMessage.of("m" + i));
    }

    void send(int count, IntFunction<QueueMessage> message) {
        for (int i = 0; i < count; i++) {
            var unused = client().sendAsync("s", message.apply(i));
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
        consumer = inbox.on(client(), spec);
        settle();
        return inbox;
    }

    /** Runs all writes and tasks, and validates the queues. */
    void settle() {
        do {
            store.drive();
            world.runAll();
        } while (store.step());
        world.settle();
    }

    void pass(Duration time) {
        world.time.advance(time);
        settle();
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
        world.engine.close();
        crash();
    }

    private void restart() {
        world.engine.close();
        world.tasks.clear();
        world.start(store);
    }
}
