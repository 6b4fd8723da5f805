package io.mpreg.engine.queue.live;

import io.mpreg.api.Headers;
import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.Refusal;
import io.mpreg.engine.queue.spi.MessageContent;
import io.mpreg.engine.queue.spi.StoredMessage;
import io.mpreg.engine.queue.state.Copy;
import io.mpreg.engine.queue.state.DeliveryState;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** One delivery of a queue of this node. Its links and its end are guarded by the queue's lock. */
public final class LocalDelivery extends DeliveryState implements Delivery<Object> {

    private static final int RADIX = 36;

    /** Payloads of fewer bytes are not worth reading again. */
    private static final int LONG = 16 << 10;

    private static final Payload NOTHING = new Payload("", new byte[0]);

    /** About what a message takes besides its payload. */
    private static final int OVERHEAD = 256;

    private final Ulid messageId;
    private final long sentAt;
    private final int attempt;
    private final int since;

    private volatile @Nullable MessageContent content;

    /** Whether the content has no payload, which is in the store. */
    private volatile boolean bare;

    private volatile @Nullable Object body;

    public LocalDelivery(LocalConsumer consumer, Copy copy, long number) {
        super(consumer, copy, number);
        this.messageId = copy.id();
        this.sentAt = copy.sentAt();
        this.attempt = copy.failures() + 1;
        this.since = copy.since();
        this.content = copy.cached();
    }

    /**
     * A delivery that leaves no state: there is nothing to settle.
     *
     * @param since when the queue took the message, by its own time
     */
    LocalDelivery(LocalConsumer consumer, long number, StoredMessage message, long since) {
        super(consumer, null, number);
        this.messageId = message.head().id();
        this.sentAt = message.head().sentAt();
        this.attempt = 1;
        this.since = (int) since;
        this.content = message.content();
    }

    /** About how many bytes a message takes that only the heap holds. */
    static int heapBytes(MessageContent content) {
        return OVERHEAD + content.payload().size();
    }

    @Override
    protected int heapBytes() {
        return heapBytes(content());
    }

    public LocalConsumer consumer() {
        return (LocalConsumer) holder();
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
                        && (!hasCopy()
                                || copy().terms().notBefore() == 0
                                        && copy().terms().orderingKey().isEmpty());
        long waited = Integer.toUnsignedLong((int) now - since);
        return plain && waited <= now - ready ? waited : -1;
    }

    /** What the message carries, which is read from the store if need be. */
    MessageContent content() {
        MessageContent known = content;
        if (known == null || bare) {
            known = consumer().live.read(copy().ref());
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
        if (hasCopy() && !bare && known != null && known.payload().size() >= LONG) {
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
        return Integer.toString(consumer().live.number(), RADIX)
                + '-'
                + Long.toString(number(), RADIX);
    }

    @Override
    public String queue() {
        return consumer().queue();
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
        return consumer().forApplication(consumer().live.settlements().acknowledge(this));
    }

    @Override
    public CompletionStage<Boolean> nack(Refusal refusal) {
        return consumer().forApplication(consumer().live.settlements().reject(this, refusal));
    }

    @Override
    public CompletionStage<Boolean> extend(Duration time) {
        return consumer().forApplication(consumer().live.settlements().extend(this, time));
    }
}
