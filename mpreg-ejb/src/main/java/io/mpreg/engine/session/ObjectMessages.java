package io.mpreg.engine.session;

import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.wire.json.Json;
import io.mpreg.wire.json.JsonException;
import io.mpreg.wire.json.JsonPieces;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Carries out what comes to a session as objects of JSON.
 *
 * <p><b>Threads.</b> As the session's frames.
 */
final class ObjectMessages {

    /** Fields that are passed on as the bytes they came as. */
    private static final Set<String> RAW =
            Set.of("payload", "value", "expected", "member", "commands");

    /** Where the ids of a frame are looked for that is left out. */
    private static final int BEGINNING = 4 << 10;

    private final SessionCore session;
    private final Desks handlers;
    private final Operations operations;

    ObjectMessages(SessionCore session, Desks handlers, Operations operations) {
        this.session = session;
        this.handlers = handlers;
        this.operations = operations;
    }

    /** Takes an object, or an array of them. */
    void take(byte[] utf8) {
        Object tree;
        try {
            tree = Json.parse(utf8, RAW);
        } catch (JsonException e) {
            boolean any = false;
            for (byte[] piece : JsonPieces.of(utf8)) {
                any |= !session.isOver() && piece(piece);
            }
            session.noted(any);
            return;
        }
        if (tree instanceof List<?> batch) {
            boolean any = batch.isEmpty();
            for (int i = 0; i < batch.size() && !session.isOver(); i++) {
                any |= one(batch.get(i));
            }
            session.noted(any);
        } else {
            session.noted(one(tree));
        }
    }

    /** Refuses what a frame asked of which there is only the beginning. */
    void skipped(byte[] beginning, MpregException why) {
        int start = Math.min(beginning.length, BEGINNING);
        boolean any = false;
        for (byte[] piece : JsonPieces.of(Arrays.copyOf(beginning, start))) {
            Optional<String> id =
                    JsonPieces.text(piece, "id").filter(text -> text.length() <= Fields.LONGEST_ID);
            if (id.isPresent()) {
                any = true;
                session.error(why, id.get(), JsonPieces.text(piece, "op").orElse(""));
            }
        }
        if (!any) {
            session.complain(why, "");
        }
    }

    /* One of those among which one cannot be read; whether it was a request. */
    private boolean piece(byte[] utf8) {
        try {
            return one(Json.parse(utf8, RAW));
        } catch (JsonException e) {
            MpregRequestException failure =
                    MpregRequestException.field(
                            e.place().isEmpty() ? "frame" : e.place(), e.reason());
            Optional<String> id =
                    JsonPieces.text(utf8, "id").filter(text -> text.length() <= Fields.LONGEST_ID);
            String op = JsonPieces.text(utf8, "op").orElse("");
            session.error(failure, id.orElse(null), Fields.shortened(op));
            return id.isPresent() && !op.isEmpty();
        }
    }

    /* Whether it was a request. */
    private boolean one(@Nullable Object tree) {
        if (!(tree instanceof Map<?, ?> object)) {
            session.error(
                    MpregRequestException.field("frame", "it must be an object, or an array of"),
                    null,
                    "");
            return false;
        }
        Fields fields = new Fields("", object);
        String op;
        String requestId;
        try {
            op = fields.text("op");
        } catch (MpregRequestException e) {
            Object id = object.get("id");
            session.error(
                    e,
                    id instanceof String text && text.length() <= Fields.LONGEST_ID ? text : null,
                    "");
            return false;
        }
        try {
            requestId = fields.text("id");
        } catch (MpregRequestException e) {
            session.error(e, null, op);
            return true;
        }
        request(op, requestId, fields);
        return true;
    }

    private void request(String op, String requestId, Fields fields) {
        Answer answer =
                new Answer(session, requestId, op, session.host().platform().clock().nanos());
        Operations.Entry entry = operations.find(op);
        if (entry == null) {
            answer.fail(fields.wrong("op", "'" + Fields.shortened(op) + "' is unknown"));
            return;
        }
        if (!session.admission().admits(answer, entry.rule())) {
            return;
        }
        if (entry.mayBlock()) {
            session.asWork(() -> run(entry, fields, answer), answer::fail);
        } else {
            session.inOrder(() -> run(entry, fields, answer), answer::fail);
        }
    }

    private void run(Operations.Entry entry, Fields fields, Answer answer) {
        session.carryOut(answer, () -> entry.operation().run(handlers, fields, answer));
    }
}
