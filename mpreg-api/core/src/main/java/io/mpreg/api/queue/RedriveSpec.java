package io.mpreg.api.queue;

import io.mpreg.api.Ulid;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;

/**
 * The filter, target and rate for sending dead letters again. A dead letter must match every filter
 * that is set.
 *
 * <pre>{@code
 * mpreg.queues().redrive("invoices", RedriveSpec.all().reason("timeout").ratePerSecond(20));
 * }</pre>
 *
 * <p><b>Threads.</b> Immutable.
 *
 * @param messageIds the messages; any if empty
 * @param to the queue to send them to; the queue they came from if empty
 * @param reason a text that the reason or the last error must contain
 * @param topic the pattern that the topic must match; a message without a topic matches none
 * @param headers the headers that a message must have
 * @param ratePerSecond the positive number of messages per second; unlimited if empty
 * @since 0.1
 */
public record RedriveSpec(
        List<Ulid> messageIds,
        Optional<String> to,
        Optional<String> reason,
        Optional<String> topic,
        Map<String, String> headers,
        OptionalDouble ratePerSecond) {

    public RedriveSpec {
        messageIds = List.copyOf(messageIds);
        headers = Map.copyOf(headers);
        Objects.requireNonNull(to, "to");
        Objects.requireNonNull(reason, "reason");
        Objects.requireNonNull(topic, "topic");
        Objects.requireNonNull(ratePerSecond, "ratePerSecond");
    }

    /** Selects all dead letters, to be sent back to their queue without a rate limit. */
    public static RedriveSpec all() {
        return of(List.of());
    }

    /** Selects the dead letters with these ids, or all if the list is empty. */
    public static RedriveSpec of(List<Ulid> messageIds) {
        return new RedriveSpec(
                messageIds,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Map.of(),
                OptionalDouble.empty());
    }

    public RedriveSpec to(String queue) {
        return new RedriveSpec(
                messageIds, Optional.of(queue), reason, topic, headers, ratePerSecond);
    }

    public RedriveSpec reason(String part) {
        return new RedriveSpec(messageIds, to, Optional.of(part), topic, headers, ratePerSecond);
    }

    public RedriveSpec topic(String pattern) {
        return new RedriveSpec(
                messageIds, to, reason, Optional.of(pattern), headers, ratePerSecond);
    }

    public RedriveSpec header(String name, String value) {
        Map<String, String> more = new HashMap<>(headers);
        more.put(name, value);
        return new RedriveSpec(messageIds, to, reason, topic, more, ratePerSecond);
    }

    public RedriveSpec ratePerSecond(double messages) {
        return new RedriveSpec(messageIds, to, reason, topic, headers, OptionalDouble.of(messages));
    }
}
