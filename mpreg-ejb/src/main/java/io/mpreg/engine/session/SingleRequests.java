package io.mpreg.engine.session;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.engine.session.core.OperationRow;
import io.mpreg.engine.session.core.PendingReply;
import io.mpreg.engine.session.core.SessionCore;
import io.mpreg.engine.session.core.SessionHost;
import io.mpreg.engine.session.spi.Dialect;
import io.mpreg.engine.session.spi.SessionClient;
import io.mpreg.engine.transport.spi.Channel;
import io.mpreg.wire.Fields;
import io.mpreg.wire.json.Json;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

/**
 * Runs operations of the protocol without a connection, so that REST validates, authorizes and
 * answers as the WebSocket does. Only operations that register nothing are suitable. Thread-safe.
 */
public final class SingleRequests {
    private final SessionHost host;
    private final OperationTable operations;

    SingleRequests(SessionHost host, OperationTable operations) {
        this.host = host;
        this.operations = operations;
    }

    /**
     * Starts an operation on the calling thread, which it may block. The result has the fields of
     * the reply, or its error.
     */
    public CompletableFuture<Map<?, ?>> run(
            SessionClient client, String op, Map<String, ?> fields) {
        OperationRow row = Objects.requireNonNull(operations.find(op), op);
        ReplyChannel channel = new ReplyChannel();
        SessionCore session =
                new SessionCore(
                        host,
                        client.permissions().caller(),
                        client,
                        channel,
                        Dialect.JSON,
                        () -> {},
                        () -> {});
        PendingReply answer = new PendingReply(session, "1", op, host.platform().clock().nanos());
        session.execute(
                answer,
                () -> {
                    row.authorize(client.permissions());
                    row.handler().run(new SessionHandlers(session), Fields.request(fields), answer);
                });
        return channel.frame
                .whenComplete((frame, failure) -> session.outbox().close())
                .thenApply(SingleRequests::reply);
    }

    private static Map<?, ?> reply(byte[] frame) {
        Fields reply = Fields.of(Json.message(frame));
        if (reply.text("op").equals("error")) {
            throw error(reply);
        }
        Map<?, ?> fields = new LinkedHashMap<>(reply.fields());
        fields.remove("op");
        fields.remove("id");
        return fields;
    }

    /** Reads an error with {@code code}, {@code message} and {@code details}. */
    public static MpregException error(Fields reply) {
        return MpregException.of(
                ErrorCode.of(reply.text("code")).orElse(ErrorCode.INTERNAL),
                reply.text("message"),
                reply.object("details").each(value -> value == null ? "" : value));
    }

    private static final class ReplyChannel implements Channel {
        final CompletableFuture<byte[]> frame = new CompletableFuture<>();

        @Override
        public void send(byte[] bytes, Sent sent) {
            sent.sent();
            frame.complete(bytes);
        }

        @Override
        public void close(int code, String reason) {
            frame.completeExceptionally(MpregException.of(ErrorCode.UNAVAILABLE, reason));
        }
    }
}
