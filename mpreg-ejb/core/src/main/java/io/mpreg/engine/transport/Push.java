package io.mpreg.engine.transport;

import io.mpreg.api.Headers;
import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import io.mpreg.engine.route.UnifiedMessage;
import io.mpreg.wire.Payloads;
import io.mpreg.wire.bin.BinaryWriter;
import io.mpreg.wire.bin.PublishCodec;
import io.mpreg.wire.bin.PushedMessage;
import io.mpreg.wire.json.JsonWriter;
import java.time.Instant;
import java.util.List;

/**
 * A publication in an outbox, addressed to one or more subscriptions.
 *
 * <p><b>Threads.</b> Recipients join under the outbox lock; afterwards only the sending thread uses
 * it.
 */
final class Push implements Outgoing, PushedMessage {

    private final UnifiedMessage message;
    private final boolean replayed;
    private RecipientList recipients;
    private int count = 1;
    private int size;

    /** Creates a push for the first recipient of the list. */
    Push(RecipientList recipients, UnifiedMessage message, boolean replayed) {
        this.recipients = recipients;
        this.message = message;
        this.replayed = replayed;
        this.size = recipients.get(0).sizeOf(message);
    }

    UnifiedMessage message() {
        return message;
    }

    int recipientCount() {
        return count;
    }

    /** Adds a recipient and returns the number of bytes by which the push grows. */
    int add(Recipient recipient) {
        recipients = recipients.with(count, recipient);
        count++;
        int more = recipient.id().length() + 1;
        size += more;
        return more;
    }

    RecipientList recipients() {
        return recipients;
    }

    @Override
    public int size() {
        return size;
    }

    @Override
    public boolean isWanted() {
        for (int i = 0; i < count; i++) {
            if (recipients.get(i).wants(message)) {
                return true;
            }
        }
        return false;
    }

    @Override
    public void write(JsonWriter out) {
        out.begin()
                .field("op", "message")
                .field("subscription", recipients.get(0).id())
                .field("topic", topic())
                .field("payload", Payloads.toFrame(payload()))
                .field("headers", headers().values())
                .field("messageId", id().toString())
                .field(
                        "timestamp",
                        recipients.get(0).timestamps().text(Instant.ofEpochMilli(millis())))
                .field("replayed", replayed)
                .end();
    }

    @Override
    public void write(BinaryWriter out) {
        boolean all = count == 1 || recipients.allWant(message, count);
        List<String> ids = all ? recipients.ids(count) : recipients.idsWanting(message, count);
        PublishCodec.push(out, ids, this);
    }

    @Override
    public Ulid id() {
        return message.id();
    }

    @Override
    public String topic() {
        return message.topic().value();
    }

    @Override
    public Payload payload() {
        return message.payload();
    }

    @Override
    public Headers headers() {
        return message.headers();
    }

    @Override
    public long millis() {
        return message.timestamp();
    }

    @Override
    public boolean replayed() {
        return replayed;
    }

    @Override
    public boolean completesWith(Outgoing before) {
        return before instanceof Push other
                && other.recipients == recipients
                && other.count == count;
    }

    @Override
    public void completed() {
        completed(1);
    }

    @Override
    public void completed(int messages) {
        for (int i = 0; i < count; i++) {
            recipients.get(i).left(messages);
        }
    }
}
