package io.mpreg.wire.bin;

import io.mpreg.api.Guarantee;
import io.mpreg.api.Headers;
import io.mpreg.api.Message;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Payload;
import io.mpreg.api.Priority;
import io.mpreg.api.Ulid;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.PublishReceipt;
import io.mpreg.wire.json.Json;
import io.mpreg.wire.json.JsonException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Publications, their receipts, and messages in their binary form.
 *
 * <p><b>Threads.</b> Stateless.
 */
public final class PublishCodec {

    private static final int HAS_ID = 1;
    private static final int HAS_HEADERS = 2;
    private static final int HAS_TYPE = 4;
    private static final int HAS_GUARANTEE = 8;
    private static final int TAKES_RANGES = 16;
    private static final int REFERS = 32;
    private static final int HAS_CORRELATION = 1;
    private static final int HAS_STORES = 2;
    private static final int IS_DUPLICATE = 4;
    private static final int IS_REPLAYED = 1;
    private static final int IS_LIKE = 8;
    private static final int IS_NEXT = 16;
    private static final int MAX_IN_RANGE = 1 << 20;

    private static final Guarantee[] GUARANTEES = Guarantee.values();

    private PublishCodec() {}

    /** Returns whether the binary form can express all options of a publication. */
    public static boolean fits(Publication publication) {
        return publication.priority() == Priority.NORMAL
                && publication.timeToLive().isEmpty()
                && publication.requiredAcks() == 1;
    }

    /**
     * Writes a request to publish a message that {@link #fits}.
     *
     * @param publication a publication whose payload is a {@link Payload}
     */
    public static void publish(BinaryWriter out, long id, Publication publication) {
        Payload payload = (Payload) publication.payload();
        Headers headers = publication.headers();
        boolean named = publication.messageId().isPresent();
        boolean guaranteed = publication.guarantee() != Guarantee.FIRE_AND_FORGET;
        Publication last = out.lastPublication();
        boolean like =
                last != null
                        && last.topic().equals(publication.topic())
                        && last.headers().equals(headers);
        boolean headed = !like && !headers.values().isEmpty();
        boolean typed = payload != null && !payload.isJson();
        out.begin(MessageType.PUBLISH)
                .number(id)
                .octet(
                        (named ? HAS_ID : 0)
                                | (headed ? HAS_HEADERS : 0)
                                | (typed ? HAS_TYPE : 0)
                                | (guaranteed ? HAS_GUARANTEE : 0)
                                | (like ? REFERS : 0)
                                | TAKES_RANGES);
        if (named) {
            out.ulid(publication.messageId().get());
        }
        if (guaranteed) {
            out.octet(publication.guarantee().ordinal());
        }
        if (!like) {
            out.text(publication.topic());
        }
        content(out, headed ? headers : Headers.NONE, payload == null ? Payload.NULL : payload);
        out.end();
        if (!like) {
            out.published(publication);
        }
    }

    /** Returns whether the sender of the current request accepts one reply for several requests. */
    public static boolean takesRanges(BinaryReader in) {
        return (in.peek() & TAKES_RANGES) != 0;
    }

    /**
     * Reads a request to publish, after its id.
     *
     * @throws MpregRequestException if a JSON payload is malformed
     */
    public static Publication publication(BinaryReader in) {
        Publication last = in.lastPublication();
        in.published(null);
        int flags = in.octet();
        Optional<Ulid> id = (flags & HAS_ID) != 0 ? Optional.of(in.ulid()) : Optional.empty();
        Guarantee guarantee = Guarantee.FIRE_AND_FORGET;
        if ((flags & HAS_GUARANTEE) != 0) {
            int ordinal = in.octet();
            if (ordinal >= GUARANTEES.length) {
                throw new BinaryException("there is no guarantee " + ordinal);
            }
            guarantee = GUARANTEES[ordinal];
        }
        boolean refers = (flags & REFERS) != 0;
        if (refers && last == null) {
            throw new BinaryException("a publication refers to one before it, and there is none");
        }
        Publication referred = refers ? last : null;
        String topic = referred != null ? referred.topic() : in.name();
        Headers known = referred != null ? referred.headers() : Headers.NONE;
        Headers headers = (flags & HAS_HEADERS) != 0 ? in.headers() : known;
        Payload payload = payload(in, flags);
        Publication publication = new Publication(topic, payload, headers, id, guarantee);
        // The next publication may refer to this one, even if this payload is refused.
        in.published(publication);
        checked(payload);
        return publication;
    }

    /** Checks that a JSON payload is well formed. */
    static void checked(Payload payload) {
        if (payload.isJson()) {
            try {
                Json.check(payload.bytes());
            } catch (JsonException e) {
                throw MpregRequestException.field("payload", String.valueOf(e.getMessage()));
            }
        }
    }

    /** Writes the reply to a request to publish. */
    public static void published(BinaryWriter out, long id, PublishReceipt receipt) {
        Optional<String> correlation = receipt.givenCorrelation();
        boolean kept = receipt.isKept();
        out.begin(MessageType.PUBLISHED)
                .number(id)
                .octet(
                        (correlation.isPresent() ? HAS_CORRELATION : 0)
                                | (kept ? HAS_STORES : 0)
                                | (receipt.duplicate() ? IS_DUPLICATE : 0))
                .ulid(receipt.messageId())
                .number(receipt.matched());
        if (correlation.isPresent()) {
            out.text(correlation.get());
        }
        if (kept) {
            texts(out, receipt.queues());
            texts(out, receipt.durables());
        }
        out.end();
    }

    private static void texts(BinaryWriter out, List<String> texts) {
        out.number(texts.size());
        texts.forEach(out::text);
    }

    /**
     * Writes one reply for a range of publications with consecutive request ids, consecutive
     * message ids, and no correlation id of their own.
     *
     * @param id the id of the first request
     * @param receipt the receipt of the first request
     * @param count the number of requests
     */
    public static void published(BinaryWriter out, long id, PublishReceipt receipt, int count) {
        out.begin(MessageType.PUBLISHED_RANGE)
                .number(id)
                .number(count)
                .ulid(receipt.messageId())
                .number(receipt.matched())
                .end();
    }

    /**
     * One reply to several requests.
     *
     * @param id the id of the first request
     * @param first the id of the first message
     */
    public record ReceiptRange(long id, int count, Ulid first, int matched) {

        /** Returns the receipt of the request {@code id + index}. */
        public PublishReceipt receipt(int index) {
            return new PublishReceipt(
                    new Ulid(first.high(), first.low() + index), Optional.empty(), matched);
        }
    }

    /** Reads one reply to several requests. */
    public static ReceiptRange receipts(BinaryReader in) {
        long id = in.number();
        long count = in.number();
        if (count > MAX_IN_RANGE) {
            throw new BinaryException("a reply to " + count + " requests");
        }
        return new ReceiptRange(
                id, (int) count, in.ulid(), (int) Math.min(Integer.MAX_VALUE, in.number()));
    }

    /** Reads the reply to a request to publish, after its id. */
    public static PublishReceipt receipt(BinaryReader in) {
        int flags = in.octet();
        Ulid id = in.ulid();
        int matched = (int) Math.min(Integer.MAX_VALUE, in.number());
        PublishReceipt receipt =
                new PublishReceipt(
                        id,
                        (flags & HAS_CORRELATION) != 0 ? Optional.of(in.text()) : Optional.empty(),
                        matched);
        boolean kept = (flags & HAS_STORES) != 0;
        boolean duplicate = (flags & IS_DUPLICATE) != 0;
        return kept || duplicate
                ? receipt.keptBy(
                        kept ? texts(in) : List.of(), kept ? texts(in) : List.of(), duplicate)
                : receipt;
    }

    /** Writes a message for one or more subscriptions of one client. */
    public static void push(BinaryWriter out, List<String> subscriptions, PushedMessage message) {
        int type = subscriptions.size() == 1 ? MessageType.MESSAGE : MessageType.MESSAGES;

        LastWrittenPush last = out.lastPush();
        boolean like = last != null && last.isLike(subscriptions, message);
        boolean next = like && last != null && last.isBefore(message);
        boolean headed = !like && !message.headers().values().isEmpty();
        out.begin(type)
                .octet(
                        (message.replayed() ? IS_REPLAYED : 0)
                                | (headed ? HAS_HEADERS : 0)
                                | (message.payload().isJson() ? 0 : HAS_TYPE)
                                | (like ? IS_LIKE : 0)
                                | (next ? IS_NEXT : 0));
        if (!like) {
            addressed(out, type, subscriptions);
        }
        if (!next) {
            out.ulid(message.id()).number(message.millis());
        }
        if (!like) {
            out.text(message.topic());
        }
        content(out, headed ? message.headers() : Headers.NONE, message.payload());
        out.end();
        if (last != null) {
            last.set(subscriptions, message);
        }
    }

    private static void addressed(BinaryWriter out, int type, List<String> subscriptions) {
        if (type == MessageType.MESSAGES) {
            out.number(subscriptions.size());
        }
        for (int i = 0; i < subscriptions.size(); i++) {
            out.text(subscriptions.get(i));
        }
    }

    /**
     * A message received for one or more subscriptions.
     *
     * @param subscriptions their ids
     */
    public record Shared(List<String> subscriptions, Message<Payload> message) {}

    /**
     * Reads a message for one or more subscriptions.
     *
     * @param type {@link MessageType#MESSAGE} or {@link MessageType#MESSAGES}
     */
    public static Shared shared(BinaryReader in, int type) {
        int flags = in.octet();
        LastReadPush last = in.lastPush();
        last.reading();
        boolean like = (flags & IS_LIKE) != 0;
        boolean next = (flags & IS_NEXT) != 0;
        List<String> subscriptions;
        if (like) {
            subscriptions = last.subscriptions();
        } else {
            subscriptions = type == MessageType.MESSAGE ? List.of(in.name()) : texts(in);
        }
        Ulid id = next ? last.nextId() : in.ulid();
        Instant timestamp = next ? last.timestamp() : in.instant();
        String topic = like ? last.topic() : in.name();
        Headers known = like ? last.headers() : Headers.NONE;
        Headers headers = (flags & HAS_HEADERS) != 0 ? in.headers() : known;
        Payload payload = payload(in, flags);
        boolean replayed = (flags & IS_REPLAYED) != 0;
        Message<Payload> message =
                new Message<>(id, topic, payload, payload, headers, timestamp, replayed);
        last.set(subscriptions, message);
        return new Shared(subscriptions, message);
    }

    private static List<String> texts(BinaryReader in) {
        List<String> texts = new ArrayList<>();
        for (long i = in.number(); i > 0; i--) {
            texts.add(in.name());
        }
        return texts;
    }

    private static void content(BinaryWriter out, Headers headers, Payload payload) {
        if (!headers.values().isEmpty()) {
            out.headers(headers);
        }
        if (!payload.isJson()) {
            out.text(payload.contentType());
        }
        if (payload.holds(String.class)) {
            // Most strings can be written directly, without an intermediate array.
            String text = (String) payload.value().orElseThrow();
            if (out.plainJson(text)) {
                return;
            }
        }
        out.rest(payload.bytes());
    }

    private static Payload payload(BinaryReader in, int flags) {
        return (flags & HAS_TYPE) != 0
                ? new Payload(in.name(), in.rest())
                : Payload.json(in.rest());
    }
}
