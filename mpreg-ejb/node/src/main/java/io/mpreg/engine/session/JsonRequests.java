package io.mpreg.engine.session;

import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.engine.session.core.OperationRow;
import io.mpreg.engine.session.core.PendingReply;
import io.mpreg.engine.session.core.SessionCore;
import io.mpreg.wire.Fields;
import io.mpreg.wire.json.BatchSplitter;
import io.mpreg.wire.json.Json;
import io.mpreg.wire.json.JsonException;
import io.mpreg.wire.json.RawPaths;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Decodes and dispatches the JSON requests of a session.
 *
 * <p><b>Threads.</b> One frame at a time.
 */
final class JsonRequests {

    /** Fields that are passed on as raw bytes. */
    private static final RawPaths RAW =
            RawPaths.of(
                    "payload",
                    "value",
                    "expected",
                    "member",
                    "commands",
                    "args.*",
                    "setArgs.*",
                    "entries",
                    "operations.payload");

    /** Bytes of a skipped frame that are searched for request ids. */
    private static final int PREFIX_BYTES = 4 << 10;

    private final SessionCore session;
    private final SessionHandlers handlers;

    JsonRequests(SessionCore session, SessionHandlers handlers) {
        this.session = session;
        this.handlers = handlers;
    }

    /** Handles a request or an array of requests. */
    void decode(byte[] utf8) {
        Object tree;
        try {
            tree = Json.parse(utf8, RAW);
        } catch (JsonException e) {
            boolean any = false;
            for (byte[] piece : BatchSplitter.of(utf8)) {
                any |= !session.isClosed() && decodeAlone(piece);
            }
            session.countFrame(any);
            return;
        }
        if (tree instanceof List<?> batch) {
            boolean any = batch.isEmpty();
            for (int i = 0; i < batch.size() && !session.isClosed(); i++) {
                any |= dispatch(batch.get(i));
            }
            session.countFrame(any);
        } else {
            session.countFrame(dispatch(tree));
        }
    }

    /** Refuses the requests whose ids appear in the prefix of a skipped frame. */
    void skipped(byte[] prefix, MpregException why) {
        int start = Math.min(prefix.length, PREFIX_BYTES);
        boolean any = false;
        for (byte[] piece : BatchSplitter.of(Arrays.copyOf(prefix, start))) {
            Optional<String> id =
                    BatchSplitter.text(piece, "id")
                            .filter(text -> text.length() <= Fields.MAX_ID_LENGTH);
            if (id.isPresent()) {
                any = true;
                session.sendError(why, id.get(), BatchSplitter.text(piece, "op").orElse(""));
            }
        }
        if (!any) {
            session.sendError(why, "");
        }
    }

    /*
     * Handles one element of a batch that failed to parse. Returns whether it was a request.
     */
    private boolean decodeAlone(byte[] utf8) {
        try {
            return dispatch(Json.parse(utf8, RAW));
        } catch (JsonException e) {
            MpregRequestException failure =
                    MpregRequestException.field(
                            e.place().isEmpty() ? "frame" : e.place(), e.reason());
            Optional<String> id =
                    BatchSplitter.text(utf8, "id")
                            .filter(text -> text.length() <= Fields.MAX_ID_LENGTH);
            String op = BatchSplitter.text(utf8, "op").orElse("");
            session.sendError(failure, id.orElse(null), Fields.shortened(op));
            return id.isPresent() && !op.isEmpty();
        }
    }

    /*
     * Returns whether the value was a request.
     */
    private boolean dispatch(@Nullable Object tree) {
        if (!(tree instanceof Map<?, ?> object)) {
            session.sendError(
                    MpregRequestException.field(
                            "frame", "it must be an object or an array of objects"),
                    null,
                    "");
            return false;
        }
        Fields fields = Fields.request(object);
        String op;
        String requestId;
        try {
            op = fields.text("op");
        } catch (MpregRequestException e) {
            Object id = object.get("id");
            session.sendError(
                    e,
                    id instanceof String text && text.length() <= Fields.MAX_ID_LENGTH
                            ? text
                            : null,
                    "");
            return false;
        }
        try {
            requestId = fields.text("id");
        } catch (MpregRequestException e) {
            session.sendError(e, null, op);
            return true;
        }
        request(op, requestId, fields);
        return true;
    }

    private void request(String op, String requestId, Fields fields) {
        OperationRow row = OperationTable.ALL.find(op);
        // The session's history keeps the name, so it should not be the request's own copy.
        String name = row == null ? op : row.name();
        PendingReply answer =
                new PendingReply(
                        session, requestId, name, session.host().platform().clock().nanos());
        if (row == null) {
            answer.fail(fields.invalid("op", "'" + Fields.shortened(op) + "' is unknown"));
            return;
        }
        if (!session.admission().admit(answer, row.breaker())) {
            return;
        }
        if (row.threading().overtakes()) {
            run(row, fields, answer);
        } else if (row.threading().mayBlock(handlers, fields)) {
            session.runOnWorker(() -> run(row, fields, answer), answer::fail);
        } else {
            session.runInOrder(() -> run(row, fields, answer), answer::fail);
        }
    }

    private void run(OperationRow row, Fields fields, PendingReply answer) {
        session.execute(
                answer,
                () -> {
                    row.authorize(session.permissions());
                    row.handler().run(handlers, fields, answer);
                });
    }
}
