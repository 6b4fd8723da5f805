package io.mpreg.api.topic;

import io.mpreg.api.Ulid;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * What a subscriber asks for.
 *
 * @param id the subscription's id; the node makes one otherwise. Subscribing again under an id
 *     replaces the subscription
 * @param patterns 1 to 100 patterns; a message that matches several comes once
 * @param group members of a group share the messages: each gets to one of them. Its first member
 *     decides about the choice, and alone gets a backlog
 * @param choice which member of the group that is
 * @param filter headers that a message must have with these values
 * @param backlog how far back messages are replayed before live ones; zero for none
 * @param since the message after which to replay, instead of {@code backlog}
 * @param durable a name under which messages are kept while the subscriber is away, up to a limit;
 *     not for members of a group
 * @param persistent whether what is kept under the durable name survives a restart of the node;
 *     only with {@code durable}
 * @param credit how many messages may be delivered before {@link Subscription#request}; without it
 *     as many as there are
 * @param onSlow what happens when the buffer is full
 * @param keyHeader the header that {@link SlowConsumerPolicy#COALESCE} and {@link
 *     GroupChoice#STICKY} look at
 * @since 0.1
 */
public record SubscriptionSpec(
        Optional<String> id,
        List<String> patterns,
        Optional<String> group,
        GroupChoice choice,
        Map<String, String> filter,
        Duration backlog,
        Optional<Ulid> since,
        Optional<String> durable,
        boolean persistent,
        OptionalInt credit,
        SlowConsumerPolicy onSlow,
        Optional<String> keyHeader) {

    public SubscriptionSpec {
        Objects.requireNonNull(id, "id");
        patterns = List.copyOf(patterns);
        Objects.requireNonNull(group, "group");
        Objects.requireNonNull(choice, "choice");
        filter = Map.copyOf(filter);
        Objects.requireNonNull(backlog, "backlog");
        Objects.requireNonNull(since, "since");
        Objects.requireNonNull(durable, "durable");
        Objects.requireNonNull(credit, "credit");
        Objects.requireNonNull(onSlow, "onSlow");
        Objects.requireNonNull(keyHeader, "keyHeader");
    }

    /** A subscription to these patterns with default options. */
    public static SubscriptionSpec of(String... patterns) {
        return new SubscriptionSpec(
                Optional.empty(),
                List.of(patterns),
                Optional.empty(),
                GroupChoice.ROUND_ROBIN,
                Map.of(),
                Duration.ZERO,
                Optional.empty(),
                Optional.empty(),
                false,
                OptionalInt.empty(),
                SlowConsumerPolicy.DROP_OLDEST,
                Optional.empty());
    }

    public SubscriptionSpec id(String value) {
        Draft draft = new Draft(this);
        draft.id = Optional.of(value);
        return draft.build();
    }

    public SubscriptionSpec group(String name, GroupChoice member) {
        Draft draft = new Draft(this);
        draft.group = Optional.of(name);
        draft.choice = member;
        return draft.build();
    }

    public SubscriptionSpec filter(Map<String, String> headers) {
        Draft draft = new Draft(this);
        draft.filter = headers;
        return draft.build();
    }

    public SubscriptionSpec backlog(Duration back) {
        Draft draft = new Draft(this);
        draft.backlog = back;
        return draft.build();
    }

    public SubscriptionSpec since(Ulid messageId) {
        Draft draft = new Draft(this);
        draft.since = Optional.of(messageId);
        return draft.build();
    }

    public SubscriptionSpec durable(String name) {
        Draft draft = new Draft(this);
        draft.durable = Optional.of(name);
        return draft.build();
    }

    /** Under the durable name messages are kept on disk, so that they survive a restart. */
    public SubscriptionSpec persistent(boolean onDisk) {
        Draft draft = new Draft(this);
        draft.persistent = onDisk;
        return draft.build();
    }

    public SubscriptionSpec credit(int messages) {
        Draft draft = new Draft(this);
        draft.credit = OptionalInt.of(messages);
        return draft.build();
    }

    public SubscriptionSpec onSlow(SlowConsumerPolicy policy) {
        Draft draft = new Draft(this);
        draft.onSlow = policy;
        return draft.build();
    }

    public SubscriptionSpec keyHeader(String name) {
        Draft draft = new Draft(this);
        draft.keyHeader = Optional.of(name);
        return draft.build();
    }

    /** A mutable copy, so that each method names only the components that it changes. */
    private static final class Draft {
        Optional<String> id;
        List<String> patterns;
        Optional<String> group;
        GroupChoice choice;
        Map<String, String> filter;
        Duration backlog;
        Optional<Ulid> since;
        Optional<String> durable;
        boolean persistent;
        OptionalInt credit;
        SlowConsumerPolicy onSlow;
        Optional<String> keyHeader;

        Draft(SubscriptionSpec from) {
            id = from.id;
            patterns = from.patterns;
            group = from.group;
            choice = from.choice;
            filter = from.filter;
            backlog = from.backlog;
            since = from.since;
            durable = from.durable;
            persistent = from.persistent;
            credit = from.credit;
            onSlow = from.onSlow;
            keyHeader = from.keyHeader;
        }

        SubscriptionSpec build() {
            return new SubscriptionSpec(
                    id,
                    patterns,
                    group,
                    choice,
                    filter,
                    backlog,
                    since,
                    durable,
                    persistent,
                    credit,
                    onSlow,
                    keyHeader);
        }
    }
}
