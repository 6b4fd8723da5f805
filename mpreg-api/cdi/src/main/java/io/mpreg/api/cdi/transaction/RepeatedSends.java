package io.mpreg.api.cdi.transaction;

import io.mpreg.api.Headers;
import io.mpreg.api.Ulid;
import io.mpreg.api.cdi.outbox.InboxKey;
import io.mpreg.api.cdi.outbox.OpenCommit.Origin;
import io.mpreg.api.cdi.outbox.StepKey;
import io.mpreg.api.monitor.TraceContext;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.api.transaction.DeferredOperation.Publish;
import io.mpreg.api.transaction.DeferredOperation.Send;
import io.mpreg.api.transaction.DeferredOperation.SendVia;
import io.mpreg.wire.Sha256;
import io.mpreg.wire.json.Json;
import io.mpreg.wire.transaction.RepeatIds;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The {@linkplain RepeatIds second id} of a message that a durable method sends. The method runs
 * again if the database has forgotten its commit, or after a statement that has committed early,
 * while its first messages may have left.
 *
 * <p>The id is a digest of the send's origin and content. So a send that differs from the first in
 * any way, such as by a newly generated number, is a message of its own and is never dropped.
 *
 * @param cluster the sender's; another cluster may get a message with the same id
 * @param application the sender's identity
 */
record RepeatedSends(String cluster, String application, Origin origin) {

    /** The headers that may differ from try to try. */
    private static final Set<String> INCIDENTAL =
            Set.of(
                    Headers.CORRELATION_ID,
                    Headers.TRACE_PARENT,
                    TraceContext.TRACE_STATE,
                    Headers.EPOCH,
                    RepeatIds.HEADER);

    private static final long TIME_BITS = -1L << 16;

    /** Returns an operation whose message has a second id, unless it is no message. */
    DeferredOperation identify(DeferredOperation operation) {
        return switch (operation) {
            case Send one -> new Send(one.id(), one.queue(), identify(one, one.message()));
            case SendVia one ->
                    new SendVia(
                            one.id(),
                            one.topic(),
                            identify(one, one.message()),
                            one.strategy(),
                            one.strategySet());
            case Publish one -> {
                var given = one.publication();
                Headers headers = identify(one, given.messageId(), "", given.headers());
                yield new Publish(one.id(), given.headers(headers));
            }
            default -> operation;
        };
    }

    private QueueMessage identify(DeferredOperation operation, QueueMessage message) {
        String keys = message.orderingKey().orElse("") + "\n" + message.dedupeId().orElse("");
        return message.headers(identify(operation, message.messageId(), keys, message.headers()));
    }

    private Headers identify(
            DeferredOperation operation, Optional<Ulid> message, String keys, Headers headers) {
        // The inbox recognises an id that the sender has chosen.
        if (!message.equals(Optional.of(operation.id()))) {
            return headers;
        }
        Map<String, String> lasting = new TreeMap<>(headers.values());
        lasting.keySet().removeAll(INCIDENTAL);
        MessageDigest digest = Sha256.digest();
        digest.update(
                Json.write(
                        List.of(
                                cluster,
                                application,
                                work(),
                                origin.number(),
                                operation.kind().name(),
                                operation.target(),
                                keys,
                                lasting)));
        digest.update(operation.payload().bytes());
        return headers.with(
                RepeatIds.HEADER,
                RepeatIds.header(operation.id(), id(ByteBuffer.wrap(digest.digest()))));
    }

    private List<String> work() {
        return switch (origin.work()) {
            case InboxKey key -> List.of(key.source(), key.group(), key.message().toString());
            case StepKey key -> List.of(key.id());
        };
    }

    /* With the time of its cause, the row goes near the end of the inbox's index. */
    private Ulid id(ByteBuffer digest) {
        long high = digest.getLong();
        return new Ulid(
                origin.work() instanceof InboxKey key
                        ? (key.message().high() & TIME_BITS) | (high & ~TIME_BITS)
                        : high,
                digest.getLong());
    }
}
