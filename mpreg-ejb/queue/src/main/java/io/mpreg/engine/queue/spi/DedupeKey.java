package io.mpreg.engine.queue.spi;

import io.mpreg.api.Ulid;
import io.mpreg.engine.time.Deadlines;
import io.mpreg.engine.time.MessageSeries;
import io.mpreg.wire.transaction.DeliveryStamp;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.Objects;

/** A key that identifies duplicates of a message. */
public sealed interface DedupeKey {

    Kind kind();

    /** Returns the stored form, which is unique within the kind. */
    String text();

    /** Returns whether the key is stored when its message has ended. */
    default boolean leavesMark() {
        return true;
    }

    /** The kinds of keys. Their ordinals are stored. */
    enum Kind {
        MESSAGE_ID,
        GIVEN,
        FINGERPRINT,
        SERIES,
        RECEIPT,
        STAMPED
    }

    /** Parses a stored key. */
    static DedupeKey of(Kind kind, String text) {
        return switch (kind) {
            case MESSAGE_ID -> new MessageId(Ulid.parse(text));
            case GIVEN -> new Given(text);
            case SERIES -> new InSeries(Ulid.parse(text), MessageSeries.Rule.NEXT);
            case STAMPED -> throw new IllegalArgumentException("a stamp is not stored as text");
            case RECEIPT -> {
                ByteBuffer in = ByteBuffer.wrap(Base64.getUrlDecoder().decode(text));
                yield new Receipt(in.getLong(), in.getLong(), in.getLong());
            }
            case FINGERPRINT -> {
                ByteBuffer sum = ByteBuffer.wrap(Base64.getUrlDecoder().decode(text));
                yield new Sha256(sum.getLong(), sum.getLong(), sum.getLong(), sum.getLong());
            }
        };
    }

    /** The id of an EXACTLY_ONCE message. */
    record MessageId(Ulid id) implements DedupeKey {
        public MessageId {
            Objects.requireNonNull(id, "id");
        }

        @Override
        public Kind kind() {
            return Kind.MESSAGE_ID;
        }

        @Override
        public String text() {
            return id.toString();
        }
    }

    /** The sender's deduplication id, or the message id if there is none. */
    record Given(String text) implements DedupeKey {
        public Given {
            Objects.requireNonNull(text, "text");
        }

        @Override
        public Kind kind() {
            return Kind.GIVEN;
        }
    }

    /** The place of a message in a {@link MessageSeries}. Only its id is stored. */
    record InSeries(Ulid id, MessageSeries.Rule rule) implements DedupeKey {

        @Override
        public boolean leavesMark() {
            return rule != MessageSeries.Rule.EXTRA;
        }

        @Override
        public Kind kind() {
            return Kind.SERIES;
        }

        @Override
        public String text() {
            return id.toString();
        }
    }

    /**
     * The proof that a queue has had a message which a merge may bring again. No send has this key.
     *
     * @param epoch a receipt cancels all of its queue that have a lower one
     * @param print tells apart the messages with one id
     * @param groups the groups that have had it, one bit each; 0 if the receipt only cancels
     */
    record Receipt(long epoch, long print, long groups) implements DedupeKey {
        @Override
        public Kind kind() {
            return Kind.RECEIPT;
        }

        @Override
        public String text() {
            ByteBuffer out = ByteBuffer.allocate(3 * Long.BYTES);
            out.putLong(epoch).putLong(print).putLong(groups);
            return Base64.getUrlEncoder().withoutPadding().encodeToString(out.array());
        }
    }

    /**
     * A send of a source that may repeat it; see {@link UnsettledSends}.
     *
     * @param send its id at the source, which the id of its message need not be
     */
    record Stamped(DeliveryStamp stamp, Ulid send) implements DedupeKey {
        @Override
        public Kind kind() {
            return Kind.STAMPED;
        }

        @Override
        public String text() {
            return send.toString();
        }

        public StoredMark mark(int queue) {
            return new StoredMark(queue, this, send, Deadlines.NEVER);
        }
    }

    /** A content fingerprint in four parts. */
    record Sha256(long a, long b, long c, long d) implements DedupeKey {
        @Override
        public Kind kind() {
            return Kind.FINGERPRINT;
        }

        @Override
        public String text() {
            ByteBuffer sum = ByteBuffer.allocate(4 * Long.BYTES);
            sum.putLong(a).putLong(b).putLong(c).putLong(d);
            return Base64.getUrlEncoder().withoutPadding().encodeToString(sum.array());
        }
    }
}
