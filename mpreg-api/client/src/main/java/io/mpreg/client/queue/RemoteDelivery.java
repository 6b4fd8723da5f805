package io.mpreg.client.queue;

import io.mpreg.api.Headers;
import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.ExceptionText;
import io.mpreg.api.queue.Refusal;
import io.mpreg.api.spi.DistantConsumer;
import io.mpreg.client.connection.Connection;
import io.mpreg.client.request.BinaryReplies;
import io.mpreg.client.request.ClientFailures;
import io.mpreg.client.request.Request;
import io.mpreg.wire.Fields;
import io.mpreg.wire.bin.BlockCodec;
import io.mpreg.wire.bin.QueueCodec;
import io.mpreg.wire.bin.StreamMark;
import io.mpreg.wire.queue.ConsumerForms;
import io.mpreg.wire.queue.Postponements;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A delivery over a connection. It is valid only on the link on which it arrived. */
final class RemoteDelivery<T> implements Delivery<T>, DistantConsumer.Delivered {

    /** The number of a delivery that is not from a block, and so has its whole id. */
    static final long SINGLE = -1;

    private final Connection connection;
    private final long number;
    private final long link;
    private final QueueCodec.Pushed pushed;
    private final AckBatcher acks;
    private final AtomicBoolean settled = new AtomicBoolean();
    private volatile @Nullable T body;

    RemoteDelivery(
            QueueCodec.Pushed pushed,
            long number,
            long link,
            Connection connection,
            AckBatcher acks) {
        this.number = number;
        this.acks = acks;
        this.connection = connection;
        this.link = link;
        this.pushed = pushed;
    }

    void convert(QueueListener<T> listener) {
        body = listener.body(pushed.payload());
    }

    /** Returns an object whose {@code toString} is the message's correlation id. */
    Object correlation() {
        return headers().correlationId().<Object>map(id -> id).orElse(messageId());
    }

    /** Tells a queue with a rate that the listener is free again. A settlement says so too. */
    void passed() {
        if (pushed.receipt() && !settled.get()) {
            connection.request(Request.of(ConsumerForms.PASSED, id()).onLink(link));
        }
    }

    /* Only the id of a FIRE_AND_FORGET delivery has an underscore. */
    @Override
    public boolean isKept() {
        return pushed.delivery().indexOf('_') < 0;
    }

    @Override
    public boolean isTakenBack() {
        return isKept() && isStale();
    }

    boolean isStale() {
        return link != connection.epoch();
    }

    @Override
    public String id() {
        return number == SINGLE
                ? pushed.delivery()
                : BlockCodec.deliveryId(pushed.delivery(), number);
    }

    @Override
    public String queue() {
        return pushed.queue();
    }

    @Override
    public Ulid messageId() {
        return pushed.messageId();
    }

    @Override
    public Optional<String> topic() {
        return pushed.topic();
    }

    @Override
    public Optional<String> orderingKey() {
        return pushed.orderingKey();
    }

    @Override
    public @Nullable T body() {
        return body;
    }

    @Override
    public Payload payload() {
        return pushed.payload();
    }

    @Override
    public Headers headers() {
        return pushed.headers();
    }

    @Override
    public int attempt() {
        return pushed.attempt();
    }

    @Override
    public boolean redelivered() {
        return pushed.marked() || attempt() > 1;
    }

    @Override
    public Instant timestamp() {
        return pushed.timestamp();
    }

    @Override
    public OptionalLong offset() {
        StreamMark mark = pushed.mark();
        return mark == null ? OptionalLong.empty() : OptionalLong.of(mark.offset());
    }

    @Override
    public long epoch() {
        StreamMark mark = pushed.mark();
        return mark == null ? 0 : mark.epoch();
    }

    @Override
    public long missed() {
        StreamMark mark = pushed.mark();
        return mark == null ? 0 : mark.missed();
    }

    @Override
    public CompletionStage<Boolean> ack() {
        if (acks.isBatching()) {
            return begins()
                    ? acks.add(pushed.delivery(), number, link)
                    : CompletableFuture.completedFuture(false);
        }
        Request request = Request.op("queue.ack");
        return settle(
                request.compact(
                        (out, number) -> QueueCodec.ack(out, number, id()),
                        () -> request.with("delivery", id())),
                reply -> {
                    Long compact = BinaryReplies.value(reply, Long.class);
                    return (compact != null ? compact : reply.whole("acknowledged")) > 0;
                });
    }

    @Override
    public CompletionStage<Boolean> nack(Refusal refusal) {
        return nack(refusal, Optional.empty());
    }

    @Override
    public CompletionStage<Boolean> nack(Refusal refusal, ExceptionText exception) {
        return nack(refusal, Optional.of(exception));
    }

    private CompletionStage<Boolean> nack(Refusal refusal, Optional<ExceptionText> exception) {
        boolean postpones = Postponements.is(refusal);
        CompletionStage<Boolean> outcome =
                settle(rejection(refusal, exception), ConsumerForms.NACK.reply()::read);
        return postpones
                ? outcome.exceptionallyCompose(failure -> keepIfUnknown(refusal, failure))
                : outcome;
    }

    private Request rejection(Refusal refusal, Optional<ExceptionText> exception) {
        return Request.of(ConsumerForms.NACK, new ConsumerForms.Nack(id(), refusal, exception));
    }

    /* A node that refuses the delay has left the delivery unsettled; see Postponements. */
    private CompletionStage<Boolean> keepIfUnknown(Refusal refusal, Throwable failure) {
        if (!"delayMs".equals(ClientFailures.unwrapped(failure).details().get("field"))) {
            return CompletableFuture.failedFuture(failure);
        }
        Request release = rejection(Refusal.release(), Optional.empty()).onLink(link);
        connection.threads().after(refusal.delay(), () -> connection.request(release));
        return prolong(refusal.delay().plus(Postponements.GRACE), true);
    }

    private CompletionStage<Boolean> settle(Request request, Function<Fields, Boolean> outcome) {
        return begins()
                ? connection.ask(request.onLink(link), outcome)
                : CompletableFuture.completedFuture(false);
    }

    /*
     * Claims the right to settle the delivery.
     */
    private boolean begins() {
        return !isStale() && settled.compareAndSet(false, true);
    }

    @Override
    public CompletionStage<Boolean> extend(Duration time) {
        return extend(time, false);
    }

    @Override
    public CompletionStage<Boolean> keepAlive(Duration time) {
        return extend(time, true);
    }

    private CompletionStage<Boolean> extend(Duration time, boolean atLeast) {
        if (isStale() || settled.get()) {
            return CompletableFuture.completedFuture(false);
        }
        return prolong(time, atLeast);
    }

    private CompletionStage<Boolean> prolong(Duration time, boolean atLeast) {
        var extension = new ConsumerForms.Extension(id(), time, atLeast);
        return connection.ask(
                Request.of(ConsumerForms.EXTEND, extension).onLink(link), reply -> true);
    }
}
