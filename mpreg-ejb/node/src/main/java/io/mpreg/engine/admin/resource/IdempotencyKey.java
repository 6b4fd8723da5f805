package io.mpreg.engine.admin.resource;

import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Ulid;
import io.mpreg.engine.admin.inquiry.Inquiry;
import io.mpreg.wire.Fields;
import io.mpreg.wire.Sha256;
import io.mpreg.wire.json.Json;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/**
 * The header that makes a request safe to repeat. It becomes the id by which the operation knows a
 * repetition, unless the body has that id. The keys of two users never meet.
 */
final class IdempotencyKey {
    private static final String HEADER = "Idempotency-Key";
    private static final String GUARANTEE = "guarantee";

    private IdempotencyKey() {}

    /** Returns a request whose key has become the text of an id. */
    static Inquiry as(String field, Inquiry in) {
        return of(in, "")
                .filter(key -> !in.given().has(field))
                .map(key -> in.with(field, "key-" + key))
                .orElse(in);
    }

    /** Returns a send with deduplication, if it has a key. */
    static Inquiry ofSend(Inquiry in) {
        return as("dedupeId", deduplicated(in));
    }

    /** Returns a publication with deduplication, if it has a key. */
    static Inquiry ofPublication(Inquiry in) {
        Inquiry once = deduplicated(in);
        return of(in, in.text("topic"))
                .filter(key -> !in.given().has("messageId"))
                .map(key -> once.with("messageId", key.toString()))
                .orElse(once);
    }

    private static Inquiry deduplicated(Inquiry in) {
        if (!in.given().has(HEADER)) {
            return in;
        }
        Guarantee asked =
                Fields.request(in.given().fields())
                        .choice(GUARANTEE, Guarantee.class, Guarantee.EXACTLY_ONCE);
        if (asked != Guarantee.EXACTLY_ONCE && asked != Guarantee.AT_LEAST_ONCE) {
            throw MpregRequestException.field(
                    HEADER,
                    "a message with the guarantee "
                            + asked
                            + " has no deduplication; leave one of them out");
        }
        return in.with(GUARANTEE, Guarantee.EXACTLY_ONCE.name());
    }

    /* The draft of the IETF puts a key in quotes, and most clients do not. */
    private static Optional<Ulid> of(Inquiry in, String scope) {
        if (!in.given().has(HEADER)) {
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
