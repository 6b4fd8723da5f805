package io.mpreg.engine.queue.live;

import io.mpreg.api.Headers;
import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.Refusal;
import io.mpreg.engine.queue.spi.MessageContent;
import io.mpreg.engine.queue.spi.StoredMessage;
import io.mpreg.engine.queue.state.Copy;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** One delivery of a queue of this node. Its links and its end are guarded by the queue's lock. */
public final class LocalDelivery implements Delivery<Object> {

    private static final int RADIX = 36;

    /** Payloads of fewer bytes are not worth reading again. */
    private static final int LONG = 16 << 10;

    private static final Payload NOTHING = new Payload("", new byte[0]);

    /** About what a message takes besides its payload. */
    private static final int OVERHEAD = 256;

    public final LocalConsumer consumer;
    public final long number;
    private final @Nullable Copy copy;
    private final Ulid messageId;
    private final long sentAt;
    private final int attempt;
    private final int since;

    // Guarded by the queue's lock; settled is also read without it.
    public volatile boolean settled;
    public long deadline;
    public boolean extended;
    public @Nullable LocalDelivery before;
    public @Nullable LocalDelivery after;

    /** When the listener got it, in nanoseconds of the clock; negative before. */
    public volatile long handedAt = -1;

    private volatile @Nullable MessageContent content;

    /** Whether the content has no payload, which is in the store. */
    private volatile boolean bare;

    private volatile @Nullable Object body;

    public LocalDelivery(LocalConsumer consumer, Copy entry, long number, long deadline) {
        this.consumer = consumer;
        this.copy = entry;
        this.number = number;
        this.deadline = deadline;
        this.messageId = entry.id();
        this.sentAt = entry.sentAt;
        this.attempt = entry.failed + 1;
        this.since = entry.since;
        this.content = entry.cached;
    }

    /**
     * A delivery that leaves no state: there is nothing to settle.
     *
     * @param since when the queue took the message, by its own time
     */
    LocalDelivery(LocalConsumer consumer, long number, StoredMessage message, long since) {
        this.consumer = consumer;
        this.copy = null;
        this.number = number;
        this.messageId = message.head().id();
        this.sentAt = message.head().sentAt();
        this.attempt = 1;
        this.since = (int) since;
        this.content = message.content();
    }

    /** About how many bytes a message takes that only the heap holds. */
    static int held(MessageContent content) {
        return OVERHEAD + content.payload().size();
    }

    /** What is delivered. */
    public Copy copy() {
        if (copy == null) {
            throw new IllegalStateException("nothing is to be settled here");
        }
        return copy;
    }

    boolean isSettleable() {
        return copy != null;
    }

    /**
     * How long its consumer, which was ready when the message came, had to wait for it, in
     * milliseconds; negative if it was not ready, or the message was not to be had at once.
     *
     * @param now the time in queues
     * @param ready since when the consumer is ready
     */
    long waited(long now, long ready) {
        boolean plain =
                attempt == 1
                        && (copy == null
                                || copy.terms.notBefore() == 0
                                        && copy.terms.orderingKey().isEmpty());
        long waited = Integer.toUnsignedLong((int) now - since);
        return plain && waited <= now - ready ? waited : -1;
    }

    /** What the message carries, which is read from the store if need be. */
    MessageContent content() {
        MessageContent known = content;
        if (known == null || bare) {
            known = consumer.live.read(copy().ref);
            content = known;
            bare = false;
        }
        return known;
    }

    /** What the message carries besides its payload, which may be there too. */
    MessageContent head() {
        MessageContent known = content;
        return known == null ? content() : known;
    }

    /** Lets go of a long payload as long as the store has it. */
    public void unload() {
        MessageContent known = content;
        if (copy != null && !bare && known != null && known.payload().size() >= LONG) {
            bare = true;
            content = new MessageContent(known.topic(), known.headers(), NOTHING);
            body = null;
        }
    }

    /** Has the payload at hand again, before the store forgets it. */
    void reload() {
        content();
    }

    /** Whether its payload is in the store only. */
    boolean isBare() {
        return bare;
    }

    /** Takes what the message carries, which was read from the store. */
    void loaded(MessageContent found) {
        content = found;
    }

    /** Whether the content was found. */
    boolean isLoaded() {
        return content != null;
    }

    void body(@Nullable Object value) {
        body = value;
    }

    @Override
    public String id() {
        return Integer.toString(consumer.live.number(), RADIX) + '-' + Long.toString(number, RADIX);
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
    public Instant timestamp() {
        return Instant.ofEpochMilli(sentAt);
    }

    @Override
    public CompletionStage<Boolean> ack() {
        return consumer.forApplication(consumer.live.settlements().acknowledge(this));
    }

    @Override
    public CompletionStage<Boolean> nack(Refusal refusal) {
        return consumer.forApplication(consumer.live.settlements().refuse(this, refusal));
    }

    @Override
    public CompletionStage<Boolean> extend(Duration time) {
        return consumer.forApplication(consumer.live.settlements().extend(this, time));
    }
}
