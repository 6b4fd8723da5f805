package io.mpreg.engine.admin.resource;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import io.mpreg.engine.admin.inquiry.Inquiry;
import io.mpreg.engine.admin.spi.RestResponse;
import io.mpreg.engine.system.IdempotencyMode;
import io.mpreg.wire.Fields;
import io.mpreg.wire.Sha256;
import io.mpreg.wire.json.CanonicalJson;
import io.mpreg.wire.json.Json;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * The header that makes a request safe to repeat. It becomes the id by which the operation knows a
 * repetition, unless the body has that id. The keys of two users never meet.
 */
final class IdempotencyKey {
    private static final String HEADER = "Idempotency-Key";
    private static final String GUARANTEE = "guarantee";
    private static final String MESSAGE_ID = "messageId";

    private IdempotencyKey() {}

    /** Returns a request whose key has become the text of an id. */
    static Inquiry as(String field, Inquiry in) {
        return of(in, "")
                .filter(key -> !in.given().has(field))
                .map(key -> in.with(field, "key-" + key))
                .orElse(in);
    }

    /** Makes a send with deduplication, if it has a key, and returns its reply. */
    static Map<String, Object> send(Inquiry in, Function<Inquiry, Map<String, Object>> sending) {
        if (!deduplicates(in)) {
            return sending.apply(in);
        }
        Inquiry once = as("dedupeId", exactlyOnce(in));
        if (mode(in) != IdempotencyMode.STRICT
                || in.given().has("dedupeId")
                || in.given().has(MESSAGE_ID)) {
            return sending.apply(once);
        }
        Ulid own = telling(in);
        Map<String, Object> reply = sending.apply(once.with(MESSAGE_ID, own.toString()));
        long difference = own.low() ^ Ulid.parse(String.valueOf(reply.get(MESSAGE_ID))).low();
        if (difference != 0 && difference >>> Integer.SIZE == 0) {
            throw MpregException.of(
                    ErrorCode.CONFLICT,
                    "this Idempotency-Key was used for a send with another payload; give each message a key of its own",
                    Map.of(RestResponse.STATUS_DETAIL, 422));
        }
        return reply;
    }

    /*
     * Returns a message id that tells its send: the time, 48 bits of the key, and 32 of the payload.
     * A queue stores the id of the first send with its key, and names it in the reply to a
     * duplicate, so payloads can be compared without storing anything else. If the bits of the key
     * differ, the first id was made in another way and tells nothing.
     */
    private static Ulid telling(Inquiry in) {
        Ulid key = of(in, "").orElseThrow();
        Payload payload = Fields.request(in.given().fields()).payload("payload");
        byte[] content = payload.isJson() ? CanonicalJson.of(payload.bytes()) : payload.bytes();
        int print = ByteBuffer.wrap(Sha256.digest().digest(content)).getInt();
        return new Ulid(
                (in.detached().millis() << Short.SIZE) | (key.high() & 0xFFFF),
                (key.low() << Integer.SIZE) | Integer.toUnsignedLong(print));
    }

    /** Returns a publication with deduplication, if it has a key. */
    static Inquiry ofPublication(Inquiry in) {
        if (!deduplicates(in)) {
            return in;
        }
        Inquiry once = exactlyOnce(in);
        return of(in, in.text("topic"))
                .filter(key -> !in.given().has(MESSAGE_ID))
                .map(key -> once.with(MESSAGE_ID, key.toString()))
                .orElse(once);
    }

    /* A service may pass its own key on to all its requests, so a guarantee in the body wins. */
    private static boolean deduplicates(Inquiry in) {
        if (!isGiven(in)) {
            return false;
        }
        Guarantee asked =
                Fields.request(in.given().fields())
                        .choice(GUARANTEE, Guarantee.class, Guarantee.EXACTLY_ONCE);
        boolean acts = asked == Guarantee.EXACTLY_ONCE || asked == Guarantee.AT_LEAST_ONCE;
        if (!acts && mode(in) == IdempotencyMode.STRICT) {
            throw MpregRequestException.field(
                    HEADER,
                    "a message with the guarantee "
                            + asked
                            + " has no deduplication; leave one of them out");
        }
        return acts;
    }

    private static Inquiry exactlyOnce(Inquiry in) {
        return in.with(GUARANTEE, Guarantee.EXACTLY_ONCE.name());
    }

    private static boolean isGiven(Inquiry in) {
        return in.given().has(HEADER) && mode(in) != IdempotencyMode.IGNORE;
    }

    private static IdempotencyMode mode(Inquiry in) {
        return in.node().settings().idempotency();
    }

    /* The draft of the IETF puts a key in quotes, and most clients do not. */
    private static Optional<Ulid> of(Inquiry in, String scope) {
        if (!isGiven(in)) {
            return Optional.empty();
        }
        String key = in.text(HEADER).strip().replaceFirst("^\"(.*)\"$", "$1");
        if (key.isBlank()) {
            throw MpregRequestException.field(HEADER, "it is empty");
        }
        ByteBuffer digest =
                ByteBuffer.wrap(
                        Sha256.digest()
                                .digest(Json.write(List.of(in.caller().principal(), scope, key))));
        return Optional.of(new Ulid(digest.getLong(), digest.getLong()));
    }
}
