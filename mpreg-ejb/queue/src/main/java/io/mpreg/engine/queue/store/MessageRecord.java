package io.mpreg.engine.queue.store;

import io.mpreg.api.Guarantee;
import io.mpreg.api.Headers;
import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import io.mpreg.engine.queue.spi.Addressee;
import io.mpreg.engine.queue.spi.ConsumerName;
import io.mpreg.engine.queue.spi.DeliveryTerms;
import io.mpreg.engine.queue.spi.MessageContent;
import io.mpreg.engine.queue.spi.StoredHead;
import io.mpreg.engine.queue.spi.StoredMark;
import io.mpreg.engine.queue.spi.StoredMessage;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The record format of a message. The body holds the payload bytes, the header everything else. */
final class MessageRecord {

    private static final int VERSION = 2;

    /** The version without addressees; still written if there are none. */
    private static final int EARLIER = 1;

    private static final int SPECIAL = 1;
    private static final int REPLACES = 2;
    private static final int ADDRESSED = 4;

    /**
     * The header ends with a batch number. Earlier versions ignore both this flag and the number.
     */
    private static final int BATCHED = 8;

    /**
     * The node has set the header with the roles. Earlier versions stored whatever the client sent
     * under that name.
     */
    private static final int ROLES_VERIFIED = 16;

    /**
     * The header ends with a mark and its length, which earlier versions ignore. No member of a
     * batch has one.
     */
    private static final int MARKED = 32;

    /** The id in two parts, the time of sending, and the groups. */
    private static final int FIXED = 4 * Long.BYTES;

    /** Common content types, which are read without allocating a string. */
    private static final String[] COMMON = {
        "application/octet-stream", "text/plain", "application/xml", "application/cbor"
    };

    private static final Guarantee[] GUARANTEES = Guarantee.values();

    private MessageRecord() {}

    /**
     * Encodes the header.
     *
     * @param sequence the sequence of the message whose dead letter this one replaces; 0 if none
     */
    static byte[] header(StoredMessage message, long sequence) {
        return header(message, sequence, 0);
    }

    /** Encodes the header of a member of a batch, unless {@code batch} is 0. */
    static byte[] header(StoredMessage message, long sequence, long batch) {
        StoredHead head = message.head();
        MessageContent content = message.content();
        boolean addressed = !head.addressees().isEmpty();
        FieldWriter out =
                new FieldWriter()
                        .bits8(addressed ? VERSION : EARLIER)
                        .number(head.queue())
                        .bits64(head.id().high())
                        .bits64(head.id().low())
                        .bits64(head.sentAt())
                        .bits64(head.groups())
                        .number(content.size());
        DeliveryTerms terms = head.terms();
        boolean special = !terms.isPlain();
        out.bits8(
                (special ? SPECIAL : 0)
                        | (sequence == 0 ? 0 : REPLACES)
                        | (addressed ? ADDRESSED : 0)
                        | (content.headers().values().containsKey(Headers.ROLES)
                                ? ROLES_VERIFIED
                                : 0)
                        | (message.mark().isPresent() ? MARKED : 0)
                        | (batch == 0 ? 0 : BATCHED));
        if (special) {
            terms(out, terms);
        }
        if (sequence != 0) {
            int group = message.replaced().map(StoredMessage.Replaced::group).orElseThrow();
            out.bits64(sequence).number(group);
        }
        if (addressed) {
            addressees(out, head.addressees());
        }
        out.text(content.topic());
        boolean json = content.payload().isJson();
        out.bits8(json ? 1 : 0);
        if (!json) {
            out.text(content.payload().contentType());
        }
        Map<String, String> headers = content.headers().values();
        out.number(headers.size());
        headers.forEach((name, value) -> out.text(name).text(value));
        if (message.mark().isPresent()) {
            byte[] mark = MarkRecord.write(List.of(message.mark().get())).get(0);
            out.sized(mark).bits64(mark.length);
        }
        if (batch != 0) {
            out.bits64(batch);
        }
        return out.toBytes();
    }

    private static void addressees(FieldWriter out, List<Addressee> all) {
        out.number(all.size());
        for (Addressee one : all) {
            out.text(one.name().group()).text(one.name().id()).bits8(one.named() ? 1 : 0);
        }
    }

    private static List<Addressee> addressees(FieldReader in) {
        List<Addressee> all = new ArrayList<>();
        for (long i = in.number(); i > 0; i--) {
            ConsumerName who = new ConsumerName(in.text(), in.text());
            all.add(new Addressee(who, in.bits8() != 0));
        }
        return all;
    }

    private static void terms(FieldWriter out, DeliveryTerms terms) {
        out.bits8(terms.guarantee().ordinal())
                .number(terms.priority())
                .bits64(terms.notBefore())
                .bits64(terms.expiresAt())
                .text(terms.orderingKey())
                .text(terms.dedupeId())
                .number(terms.requiredAcks());
    }

    static ParsedHead head(ByteBuffer header) {
        long last = header.getLong(header.limit() - Long.BYTES);
        return sized(new FieldReader(header), last);
    }

    /** Decodes the mark of a whole header that has one. */
    static StoredMark mark(ByteBuffer header) {
        int end = header.limit() - Long.BYTES;
        int length = (int) header.getLong(end);
        return MarkRecord.read(header.slice(end - length, length).order(header.order())).get(0);
    }

    static MessageContent content(ByteBuffer header, ByteBuffer body) {
        FieldReader in = new FieldReader(header);
        int flags = skipHead(in);
        Optional<String> topic = in.optionalText();
        String type = in.bits8() == 1 ? Payload.JSON : in.text(COMMON);
        Headers headers = Headers.NONE;
        long count = in.number();
        if (count > 0) {
            Map<String, String> values = new HashMap<>();
            for (long i = 0; i < count; i++) {
                String name = in.text();
                values.put(name, in.text());
            }
            if ((flags & ROLES_VERIFIED) == 0) {
                values.remove(Headers.ROLES);
            }
            headers = new Headers(values);
        }
        byte[] bytes = new byte[body.remaining()];
        body.get(bytes);
        return new MessageContent(topic, headers, new Payload(type, bytes));
    }

    /* Skips the head of a record, which a delivery already has, and returns its flags. */
    static int skipHead(FieldReader in) {
        checkVersion(in);
        in.number();
        in.skip(FIXED);
        in.number();
        int flags = in.bits8();
        if ((flags & SPECIAL) != 0) {
            in.skip(1);
            in.number();
            in.skip(2 * Long.BYTES);
            in.skipOptionalText();
            in.skipOptionalText();
            in.number();
        }
        if ((flags & REPLACES) != 0) {
            in.skip(Long.BYTES);
            in.number();
        }
        for (long i = (flags & ADDRESSED) != 0 ? in.number() : 0; i > 0; i--) {
            in.skipText();
            in.skipText();
            in.skip(1);
        }
        return flags;
    }

    private static void checkVersion(FieldReader in) {
        int version = in.bits8();
        if (version != EARLIER) {
            FieldReader.checkVersion("message", version, VERSION);
        }
    }

    private static ParsedHead sized(FieldReader in, long last) {
        checkVersion(in);
        int queue = (int) in.number();
        Ulid id = new Ulid(in.bits64(), in.bits64());
        long sentAt = in.bits64();
        long groups = in.bits64();
        int size = (int) in.number();
        int flags = in.bits8();
        DeliveryTerms terms = (flags & SPECIAL) == 0 ? DeliveryTerms.PLAIN : special(in);
        boolean replaces = (flags & REPLACES) != 0;
        long sequence = replaces ? in.bits64() : 0;
        int group = replaces ? (int) in.number() : 0;
        List<Addressee> addressees = (flags & ADDRESSED) != 0 ? addressees(in) : List.of();
        StoredHead head = new StoredHead(queue, id, sentAt, terms, groups, addressees);
        return new ParsedHead(
                head,
                size,
                sequence,
                group,
                (flags & BATCHED) == 0 ? 0 : last,
                (flags & MARKED) != 0,
                (flags & ROLES_VERIFIED) != 0);
    }

    private static DeliveryTerms special(FieldReader in) {
        return new DeliveryTerms(
                GUARANTEES[in.bits8()],
                (int) in.number(),
                in.bits64(),
                in.bits64(),
                in.optionalText(),
                in.optionalText(),
                (int) in.number());
    }

    /**
     * A decoded head.
     *
     * @param size the approximate message size in bytes
     * @param replaced the sequence of the message whose dead letter this one replaces; 0 if none
     * @param group the consumer group of that dead letter
     * @param batch the number of its batch; 0 if none
     */
    record ParsedHead(
            StoredHead head,
            int size,
            long replaced,
            int group,
            long batch,
            boolean marked,
            boolean rolesVerified) {}
}
