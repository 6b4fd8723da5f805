package io.mpreg.client.queue;

import io.mpreg.api.codec.ValueCodec;
import io.mpreg.api.queue.Consumer;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.DeliveryListener;
import io.mpreg.api.queue.Refusal;
import io.mpreg.api.queue.pull.PullConsumer;
import io.mpreg.api.spi.PullTerms;
import io.mpreg.api.spi.Taker;
import io.mpreg.client.connection.Connection;
import io.mpreg.client.connection.RegistrationIds;
import io.mpreg.client.request.ClientFailures;
import io.mpreg.client.request.Request;
import io.mpreg.wire.Fields;
import io.mpreg.wire.bin.BlockCodec;
import io.mpreg.wire.bin.QueueCodec;
import io.mpreg.wire.form.ErrorForms;
import io.mpreg.wire.form.Operation;
import io.mpreg.wire.queue.ConsumerForms;
import java.lang.reflect.Type;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * The consumers of a connection, and the receiver of their pushes.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
public final class RemoteConsumers {

    private final Connection connection;
    private final ValueCodec codec;
    private final RegistrationIds ids;
    private final NewerOptions newer;
    private final Map<String, RemoteConsumer<?>> live = new ConcurrentHashMap<>();
    private final Map<String, RemoteTakes<?>> pulling = new ConcurrentHashMap<>();
    private final AtomicBoolean observing = new AtomicBoolean();

    /** The source of the numbers of takes. A replaced consumer's last push may reach the next. */
    private final AtomicLong takes = new AtomicLong();

    RemoteConsumers(
            Connection connection, ValueCodec codec, RegistrationIds ids, NewerOptions newer) {
        this.connection = connection;
        this.codec = codec;
        this.ids = ids;
        this.newer = newer;
    }

    <T> Consumer consume(ConsumerSpec spec, Type type, DeliveryListener<T> listener) {
        return start(ConsumerForms.CONSUME, spec, type, listener);
    }

    <T> PullConsumer<T> openPull(ConsumerSpec spec, Type type) {
        if (observing.compareAndSet(false, true)) {
            connection.observe(state -> pulling.values().forEach(RemoteTakes::checkLink));
        }
        PullTerms terms = PullTerms.of(type);
        return Taker.open(
                spec,
                connection.threads().callbacks(),
                connection.threads()::nanos,
                listener -> {
                    RemoteTakes<T> made =
                            new RemoteTakes<>(
                                    connection,
                                    takes,
                                    listener,
                                    counted ->
                                            start(
                                                    ConsumerForms.PULL,
                                                    spec.autoAck(false),
                                                    terms.payload(),
                                                    terms.marked(counted)));
                    pulling.put(made.id(), made);
                    made.ended().whenComplete((none, failure) -> pulling.remove(made.id(), made));
                    return made;
                });
    }

    private <T> RemoteConsumer<T> start(
            Operation<ConsumerSpec, ConsumerForms.Started> operation,
            ConsumerSpec spec,
            Type type,
            DeliveryListener<T> listener) {
        String id = ids.unique(spec.id(), "k");
        RemoteConsumer<T> made =
                new RemoteConsumer<>(
                        id,
                        operation,
                        spec,
                        new QueueListener<>(codec, type, listener),
                        connection,
                        live::remove);
        Request request = newer.checked(made.request(), spec, made.longRetries);
        // A former consumer, perhaps of another queue, gets the deliveries that precede the reply.
        live.putIfAbsent(id, made);
        AtomicReference<@Nullable RemoteConsumer<?>> former = new AtomicReference<>();
        try {
            made.started(
                    ClientFailures.awaitNewOperation(
                            operation.name(),
                            connection.register(request, () -> former.set(live.put(id, made)))));
        } catch (RuntimeException e) {
            live.remove(id, made);
            throw e;
        }
        RemoteConsumer<?> before = former.get();
        connection.registrations().add(made);
        if (before != null && before != made) {
            before.replaced();
        }
        return made;
    }

    /** Handles a delivery in JSON. */
    public void delivery(Fields push) {
        QueueCodec.Pushed pushed = QueueJson.delivery(push);
        if (pushed.receipt()) {
            newer.offerReceipts();
        }
        delivery(pushed);
    }

    public void delivery(QueueCodec.Pushed push) {
        RemoteConsumer<?> consumer = live.get(push.consumer());
        if (consumer != null) {
            consumer.delivery(push);
        } else {
            release(push.delivery());
        }
    }

    public void block(BlockCodec.Block block) {
        RemoteConsumer<?> consumer = live.get(block.head().consumer());
        if (consumer != null) {
            consumer.block(block);
            return;
        }
        for (QueueCodec.Pushed push : block.deliveries()) {
            release(BlockCodec.deliveryId(push.delivery(), block.numberOf(push)));
        }
    }

    /** Returns a delivery whose consumer was closed while it was in flight. */
    private void release(String delivery) {
        var release = new ConsumerForms.Nack(delivery, Refusal.release(), Optional.empty());
        connection.request(Request.of(ConsumerForms.NACK, release).onLink(connection.epoch()));
    }

    /** Handles a {@code consumer.ended} push. */
    public void ended(Fields push) {
        RemoteConsumer<?> consumer = live.get(push.text("consumer"));
        if (consumer != null) {
            consumer.endedBy(ErrorForms.ERROR.read(push));
        }
    }

    /** Handles a {@code take.ended} push. */
    public void takeEnded(Fields push) {
        RemoteTakes<?> consumer = pulling.get(push.text("consumer"));
        if (consumer != null) {
            consumer.takeEnded(push);
        }
    }

    void flush() {
        live.values().forEach(RemoteConsumer::flush);
    }

    void closed() {
        live.values().forEach(RemoteConsumer::replaced);
    }
}
