package io.mpreg.engine.queue.live;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Headers;
import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import io.mpreg.api.queue.ExceptionText;
import io.mpreg.api.queue.Refusal;
import io.mpreg.api.spi.DistantConsumer;
import io.mpreg.concurrent.Futures;
import io.mpreg.engine.monitor.Activity;
import io.mpreg.engine.queue.spi.MessageContent;
import io.mpreg.engine.queue.spi.StoredMessage;
import io.mpreg.engine.queue.spi.client.DeliveryIds;
import io.mpreg.engine.queue.spi.client.NodeDelivery;
import io.mpreg.engine.queue.state.Copy;
import io.mpreg.engine.queue.state.DeliveryState;
import io.mpreg.engine.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A delivery as a listener on this node sees it. */
public final class LocalDelivery extends DeliveryState
        implements NodeDelivery, DistantConsumer.Delivered {

    /** Smaller payloads are not worth unloading and reading again. */
    static final int LONG = 16 << 10;

    private static final Payload NOTHING = new Payload("", new byte[0]);

    /** The approximate heap size of a message without its payload. */
    private static final int OVERHEAD = 256;

    private final LocalConsumer consumer;
    private final Ulid messageId;
    private final long sentAt;
    private final Optional<String> orderingKey;
    private final int attempt;
    private final boolean redelivered;
    private final int since;

    private volatile @Nullable MessageContent content;

    /** True if the payload was unloaded and is only in the store. */
    private volatile boolean bare;

    private volatile @Nullable Object body;

    public LocalDelivery(LocalConsumer consumer, Copy copy, long number) {
        super(copy, number);
        this.consumer = consumer;
        this.messageId = copy.id();
        this.sentAt = copy.sentAt();
        this.orderingKey = copy.terms().orderingKey();
        this.attempt = copy.failures() + 1;
        this.redelivered = copy.mayBeSeen();
        this.since = copy.since();
        this.content = copy.cached();
    }

    /**
     * Creates a FIRE_AND_FORGET delivery.
     *
     * @param since the monotonic time of the send
     */
    LocalDelivery(LocalConsumer consumer, long number, StoredMessage message, long since) {
        super(null, number);
        this.consumer = consumer;
        this.messageId = message.head().id();
        this.sentAt = message.head().sentAt();
        this.orderingKey = message.head().terms().orderingKey();
        this.attempt = 1;
        this.redelivered = false;
        this.since = (int) since;
        this.content = message.content();
    }

    /** Returns the approximate heap size of a message that is not stored. */
    static int heapBytes(MessageContent content) {
        return OVERHEAD + content.payload().size();
    }

    @Override
    public boolean isKept() {
        return hasCopy();
    }

    @Override
    public boolean isTakenBack() {
        return false;
    }

    @Override
    protected int heapBytes() {
        return heapBytes(content());
    }

    @Override
    public LocalConsumer consumer() {
        return consumer;
    }

    /**
     * Returns the milliseconds from the send to this delivery. The result is negative if the
     * consumer was busy at the send, or the message was not deliverable at once.
     *
     * @param now the monotonic time
     * @param ready the time since which the consumer has been available
     */
    long waited(long now, long ready) {
        boolean plain =
                attempt == 1
                        && (!hasCopy()
                                || (copy().terms().notBefore() == 0
                                        && copy().terms().orderingKey().isEmpty()));
        long waited = Integer.toUnsignedLong((int) now - since);
        return plain && waited <= now - ready ? waited : -1;
    }

    /** Returns this delivery as the monitor lists it while a listener has it. */
    Activity activity() {
        Clock clock = consumer.live.shared().platform.clock();
        return new Activity(
                messageId,
                headers().correlationId().orElseGet(messageId::toString),
                "delivery",
                queue(),
                clock.millis() - TimeUnit.NANOSECONDS.toMillis(clock.nanos() - handedAt()),
                "");
    }

    /** Returns the content, reading it from the store if necessary. */
    MessageContent content() {
        MessageContent known = content;
        if (known == null || bare) {
            known = consumer.live.read(copy().ref());
            content = known;
            bare = false;
        }
        return known;
    }

    /** Returns the topic and headers; the payload may be missing. */
    MessageContent head() {
        MessageContent known = content;
        return known == null ? content() : known;
    }

    @Override
    public void unload() {
        MessageContent known = content;
        if (hasCopy() && !bare && known != null && known.payload().size() >= LONG) {
            bare = true;
            content = new MessageContent(known.topic(), known.headers(), NOTHING);
            body = null;
        }
    }

    /** Loads the payload again before the store removes it. */
    void reload() {
        content();
    }

    /** Returns whether a failed read means that the message's stream no longer has it. */
    boolean isLost(MpregException failure) {
        return copy().isStreamed() && failure.code() == ErrorCode.NOT_FOUND;
    }

    /** Returns whether the payload was unloaded. */
    boolean isBare() {
        return bare;
    }

    /** Sets the content of a leased message without its payload, which the client has already. */
    void leased(MessageContent envelope) {
        bare = true;
        content = envelope;
    }

    /** Sets the content that was read ahead. */
    void loaded(MessageContent found) {
        content = found;
    }

    boolean isLoaded() {
        return content != null;
    }

    void body(@Nullable Object value) {
        body = value;
    }

    @Override
    public String id() {
        return DeliveryIds.of(
                consumer.live.number(),
                hasCopy() ? DeliveryIds.LOCAL : DeliveryIds.UNTRACKED,
                number());
    }

    @Override
    public String queue() {
        return consumer.queue();
    }

    @Override
    public Ulid messageId() {
        return messageId;
    }

    @Override
    public Optional<String> topic() {
        return head().topic();
    }

    @Override
    public Optional<String> orderingKey() {
        return orderingKey;
    }

    @Override
    public @Nullable Object body() {
        return body;
    }

    @Override
    public Payload payload() {
        return content().payload();
    }

    @Override
    public Headers headers() {
        return head().headers();
    }

    @Override
    public int attempt() {
        return attempt;
    }

    @Override
    public Duration ackTimeout() {
        return consumer.live.settings().ackTimeout();
    }

    @Override
    public boolean redelivered() {
        return redelivered;
    }

    @Override
    public OptionalLong offset() {
        return hasCopy() && copy().isStreamed()
                ? OptionalLong.of(copy().offset())
                : OptionalLong.empty();
    }

    @Override
    public long epoch() {
        return hasCopy() ? copy().epoch() : 0;
    }

    @Override
    public long missed() {
        return hasCopy() ? copy().missed() : 0;
    }

    @Override
    public Instant timestamp() {
        return Instant.ofEpochMilli(sentAt);
    }

    @Override
    public CompletionStage<Boolean> ack() {
        return consumer.forApplication(consumer.live.settlements().acknowledge(this));
    }

    /** Consecutive deliveries of one queue share one step under its lock and one confirmation. */
    @Override
    public CompletionStage<BitSet> ackBatch(List<? extends NodeDelivery> batch) {
        List<LocalDelivery> local = new ArrayList<>(batch.size());
        for (int i = 0; i < batch.size(); i++) {
            if (!(batch.get(i) instanceof LocalDelivery one)) {
                // The batch has a delivery from another node. Acknowledge one by one; the channel
                // to that node batches them again.
                return NodeDelivery.super.ackBatch(batch);
            }
            local.add(one);
        }
        BitSet settled = new BitSet(local.size());
        List<CompletableFuture<Boolean>> steps = new ArrayList<>(1);
        int from = 0;
        for (int to = 1; to <= local.size(); to++) {
            LiveQueue queue = local.get(from).consumer.live;
            if (to == local.size() || local.get(to).consumer.live != queue) {
                steps.add(queue.settlements().acknowledge(local.subList(from, to), settled, from));
                from = to;
            }
        }
        CompletableFuture<?> stored = steps.size() == 1 ? steps.get(0) : Futures.allOf(steps);
        return consumer.forApplication(stored.thenApply(all -> settled));
    }

    @Override
    public CompletionStage<Boolean> reject(Refusal refusal, Optional<ExceptionText> exception) {
        return consumer.forApplication(
                consumer.live.settlements().reject(this, refusal, exception));
    }

    @Override
    public CompletionStage<Boolean> extend(Duration time) {
        return consumer.forApplication(consumer.live.settlements().extend(this, time));
    }

    @Override
    public CompletionStage<Boolean> keepAlive(Duration time) {
        QueueArguments.notNegative("ms", time);
        return CompletableFuture.completedFuture(
                consumer.live.call(s -> s.deliveries().keepAlive(this, time)));
    }

    @Override
    public boolean buffer() {
        return consumer.live.settings().ratePerSecond().isPresent()
                && hasCopy()
                && consumer.live.call(s -> enterBuffer());
    }

    @Override
    public void passed() {
        consumer.live.run(s -> leaveBuffer());
    }
}
