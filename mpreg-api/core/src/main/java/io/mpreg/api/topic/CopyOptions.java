package io.mpreg.api.topic;

import io.mpreg.api.Headers;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Priority;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The terms of a publication's copies in the queues that are bound to its topic. Subscribers and
 * persistent names get the publication at once and in order, whatever these terms are.
 *
 * <pre>{@code
 * mpreg.topics().publish(Publication.on("orders.eu.placed").payload(order)
 *         .guarantee(Guarantee.AT_LEAST_ONCE)
 *         .copies(CopyOptions.NONE.priority(5).orderingKey(order.customer())));
 * }</pre>
 *
 * <p><b>Threads.</b> Immutable.
 *
 * @param priority the rank in a priority queue, highest first; if empty, -2 to 2 by the
 *     publication's priority
 * @param deliverAt the earliest time of delivery. The time to live includes the wait
 * @param orderingKey a key of 1 to 1,000 characters, whose messages each queue delivers in order
 * @since 0.3
 */
public record CopyOptions(
        OptionalInt priority, Optional<Instant> deliverAt, Optional<String> orderingKey) {

    /**
     * The header that carries the options, such as {@code
     * priority=5,deliverAt=1767225600000,orderingKey=c17}. Each is optional, their order is fixed,
     * and the time is in milliseconds since 1970. The copies do not have this header.
     */
    public static final String HEADER = "mpreg.copies";

    /** No options. */
    public static final CopyOptions NONE =
            new CopyOptions(OptionalInt.empty(), Optional.empty(), Optional.empty());

    private static final int MAX_KEY_LENGTH = 1_000;
    private static final Instant LATEST = Instant.ofEpochMilli(Long.MAX_VALUE);
    private static final Pattern FORM =
            Pattern.compile(
                    "(?:priority=(-?\\d+)(?:,|\\z))?(?:deliverAt=(\\d+)(?:,|\\z))?(?:orderingKey=(.*))?",
                    Pattern.DOTALL);

    /**
     * Creates options.
     *
     * @throws MpregRequestException if the key is empty or too long
     */
    public CopyOptions {
        Objects.requireNonNull(priority, "priority");
        Objects.requireNonNull(deliverAt, "deliverAt");
        int length = orderingKey.map(String::length).orElse(1);
        if (length < 1 || length > MAX_KEY_LENGTH) {
            throw MpregRequestException.field(
                    "orderingKey",
                    "it must have 1 to " + MAX_KEY_LENGTH + " characters, has " + length);
        }
    }

    /**
     * Returns the options in the headers of a publication.
     *
     * @throws MpregRequestException if their header is malformed
     */
    public static CopyOptions in(Headers headers) {
        String text = headers.values().get(HEADER);
        if (text == null) {
            return NONE;
        }
        Matcher parts = FORM.matcher(text);
        if (!parts.matches()) {
            throw malformed();
        }
        try {
            String priority = parts.group(1);
            return new CopyOptions(
                    priority == null
                            ? OptionalInt.empty()
                            : OptionalInt.of(Integer.parseInt(priority)),
                    Optional.ofNullable(parts.group(2))
                            .map(millis -> Instant.ofEpochMilli(Long.parseLong(millis))),
                    Optional.ofNullable(parts.group(3)));
        } catch (NumberFormatException e) {
            throw malformed();
        }
    }

    private static MpregRequestException malformed() {
        return MpregRequestException.field(
                HEADER,
                "this header takes 'priority=<integer>,deliverAt=<milliseconds since 1970>,orderingKey=<key>', or some of these in this order");
    }

    public CopyOptions priority(int value) {
        return new CopyOptions(OptionalInt.of(value), deliverAt, orderingKey);
    }

    public CopyOptions deliverAt(Instant time) {
        return new CopyOptions(priority, Optional.of(time), orderingKey);
    }

    public CopyOptions orderingKey(String key) {
        return new CopyOptions(priority, deliverAt, Optional.of(key));
    }

    /** Returns the priority of the copies of a publication that has these options. */
    @SuppressWarnings("EnumOrdinal") // the levels are declared in their order
    public int priorityFor(Priority publication) {
        return priority.orElse(Priority.NORMAL.ordinal() - publication.ordinal());
    }

    /** Returns headers that carry these options in the place of earlier ones. */
    Headers onto(Headers headers) {
        StringJoiner text = new StringJoiner(",");
        priority.ifPresent(rank -> text.add("priority=" + rank));
        deliverAt.ifPresent(time -> text.add("deliverAt=" + millis(time)));
        orderingKey.ifPresent(key -> text.add("orderingKey=" + key));
        return text.length() == 0 ? headers.without(HEADER) : headers.with(HEADER, text.toString());
    }

    private static long millis(Instant time) {
        if (time.isBefore(Instant.EPOCH)) {
            return 0;
        }
        return time.isAfter(LATEST) ? Long.MAX_VALUE : time.toEpochMilli();
    }
}
