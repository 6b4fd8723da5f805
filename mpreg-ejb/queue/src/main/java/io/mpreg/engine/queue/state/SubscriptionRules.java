package io.mpreg.engine.queue.state;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Guarantee;
import io.mpreg.api.Headers;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregLimitException;
import io.mpreg.api.Priority;
import io.mpreg.api.Ulid;
import io.mpreg.api.topic.SlowConsumerPolicy;
import io.mpreg.engine.queue.capacity.QueueCapacity;
import io.mpreg.engine.queue.spi.ConsumerSharing;
import io.mpreg.engine.queue.spi.DeliveryTerms;
import io.mpreg.engine.queue.spi.DroppedMessage;
import io.mpreg.engine.queue.spi.MessageContent;
import io.mpreg.engine.queue.spi.QueueEngineSettings;
import io.mpreg.engine.queue.spi.QueueSubscription;
import io.mpreg.engine.queue.spi.SubscriptionGauges;
import io.mpreg.engine.queue.spi.SubscriptionLimits;
import io.mpreg.engine.topic.QueueKind;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.LongToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * The rules by which the queue of a persistent name makes room and seats its consumers. Guarded by
 * the queue's lock.
 *
 * <pre>
 * the queue is full         a message without a guarantee     a guaranteed message
 * no consumer               displaces the oldest such one     displaces the oldest without a
 * DROP_OLDEST, COALESCE     the same                          guarantee; it is refused when the
 * DROP_NEWEST, DISCONNECT   is dropped                        guaranteed ones alone fill the queue
 * BLOCK                     is refused, so its sender waits
 * </pre>
 *
 * <p>A consumer adds its buffer to the limits. With DISCONNECT it ends as soon as it has fallen
 * behind by that buffer.
 */
public final class SubscriptionRules {

    private static final long RETRY_AFTER_MS = 1_000;

    /** The used share of a name from which a failing message is set aside. */
    private static final double NEARLY_FULL = 0.8;

    /** If more messages fail in a row, the subscriber is at fault, and they keep their order. */
    private static final int MAX_SET_ASIDE = 10;

    private static final Comparator<Copy> BY_AGE =
            Comparator.<Copy>comparingInt(copy -> -copy.terms.priority())
                    .thenComparingLong(copy -> copy.order);

    private final String queue;
    private final CopyLifecycle copies;
    private final ConsumerGroups groups;
    private final QueueStep step;
    private final Consumer<ConsumerState> detach;
    private final QueueCapacity capacity;
    private final CallLimits calls;
    private QueueSubscription terms;

    /** True if no message may pass one that waits for its next try. */
    final boolean keepsOrder;

    /** The rejected copies that pause, or that an operator is changing. */
    private final Set<Copy> blockers = new LinkedHashSet<>(0);

    /** The waiting copies without a guarantee, the oldest first. */
    private final NavigableSet<Copy> droppable = new TreeSet<>(BY_AGE);

    /** The waiting copies that a later one with their key replaces. */
    private final Map<String, Copy> byKey = new HashMap<>(0);

    /** True if {@link #byKey} lacks the copies that a consumer has found waiting. */
    private boolean keysLeftOut;

    /** The facts for the report of a copy that is given up, whose content may be on disk. */
    private final IdentityHashMap<Copy, Label> labels = new IdentityHashMap<>(0);

    // The number and size of the FIRE_AND_FORGET copies that wait or are in flight.
    private long unguaranteed;
    private long unguaranteedBytes;

    // The backlog that the consumer is working off, which does not count against its buffer limit.
    // It is set to the queue's size when a consumer attaches or is disconnected as too slow, and
    // when a message is added that is not a new publication, such as a recovered one. In between it
    // only shrinks with the queue.
    private long backlog;
    private long backlogBytes;

    /** The messages that were set aside since a guaranteed one has last been done. */
    private int setAside;

    private record Label(Optional<String> topic, Optional<String> correlationId) {
        static final Label UNKNOWN = new Label(Optional.empty(), Optional.empty());
    }

    SubscriptionRules(
            String queue,
            QueueSubscription terms,
            CopyLifecycle copies,
            ConsumerGroups groups,
            QueueStep step,
            Consumer<ConsumerState> detach,
            QueueCapacity capacity) {
        this.queue = queue;
        this.keepsOrder = QueueKind.of(queue) == QueueKind.PERSISTENT_NAME;
        this.terms = terms;
        this.copies = copies;
        this.groups = groups;
        this.step = step;
        this.detach = detach;
        this.capacity = capacity;
        this.calls = new CallLimits(capacity);
    }

    public CallLimits calls() {
        return calls;
    }

    public void configure(QueueSubscription changed) {
        terms = changed;
    }

    /**
     * Throws if there is no room for a publication. A guaranteed one must take its room in this
     * step.
     */
    public void admit(DeliveryTerms message, Headers headers) {
        if (terms.ofFunction()) {
            calls.admit(terms, headers);
            return;
        }
        SubscriptionLimits limits = terms.limits();
        boolean full =
                isDroppable(message)
                        ? terms.onSlow() == SlowConsumerPolicy.BLOCK
                                && hasConsumer()
                                && isBeyondLimits(messages() + 1, bytes())
                        : isFullOfGuaranteed();
        if (full && QueueKind.of(queue) == QueueKind.AWAITED_EVENTS && !hasConsumer()) {
            throw MpregLimitException.refusal(
                    "queue '"
                            + queue
                            + "' is full of events for the workflows of node '"
                            + terms.node()
                            + "', which does not read them. Start that node, or delete the queue if it is gone for good, as 'mpreg node forget' does",
                    limits.messages(),
                    RETRY_AFTER_MS);
        }
        if (full) {
            throw MpregLimitException.refusal(
                    "durable name '"
                            + terms.name()
                            + "' is at its capacity of "
                            + limits.messages()
                            + " messages or "
                            + limits.bytes()
                            + " bytes",
                    limits.messages(),
                    RETRY_AFTER_MS);
        }
    }

    /** Returns whether the guaranteed messages alone fill the queue. */
    public boolean isFullOfGuaranteed() {
        return isFullOfGuaranteed(1);
    }

    private boolean isFullOfGuaranteed(double share) {
        return messages() - unguaranteed >= share * terms.limits().messages()
                || bytes() - unguaranteedBytes >= share * terms.limits().bytes();
    }

    /** Returns the copy behind which all others wait. */
    Optional<Copy> blocker() {
        return blockers.isEmpty() ? Optional.empty() : blockers.stream().findFirst();
    }

    /**
     * Returns the blocker if it has had its ordinary retries, and would soon make the name refuse
     * publications for all receivers.
     */
    Optional<Copy> overdueBlocker() {
        return blocker()
                .filter(
                        copy ->
                                copy.failed > QueueEngineSettings.DEFAULT_RETRIES
                                        && copies.awaitsTry(copy)
                                        && setAside < MAX_SET_ASIDE
                                        && isFullOfGuaranteed(NEARLY_FULL)
                                        && consumers().stream().anyMatch(one -> one.setsAside));
    }

    /** Returns the blocker if its failure is to make it a dead letter, and counts it. */
    Optional<Copy> takeBlockerAside() {
        Optional<Copy> due = overdueBlocker();
        setAside += due.isPresent() ? 1 : 0;
        return due;
    }

    /** Follows a copy out of its state (-1) and into the next one (1). */
    void count(Copy copy, int change) {
        if (keepsOrder
                && (copy.state == Copy.State.BACKOFF || copy.state == Copy.State.WITHDRAWN)
                && (copy.failed > 0 || copy.is(Copy.POSTPONED))) {
            if (change > 0) {
                blockers.add(copy);
            } else {
                blockers.remove(copy);
                consumers().forEach(groups::wake);
            }
        }
        if (isDroppable(copy.terms) && (copy.isWaiting() || copy.state == Copy.State.DELIVERED)) {
            unguaranteed += change;
            unguaranteedBytes += (long) change * copy.size;
        }
        if (copy.isWaiting() && change < 0) {
            droppable.remove(copy);
            copy.terms.orderingKey().ifPresent(key -> byKey.remove(key, copy));
        } else if (copy.isWaiting() && isDroppable(copy.terms)) {
            droppable.add(copy);
        } else if (copy.state.hasEnded()) {
            labels.remove(copy);
            setAside = copy.state == Copy.State.DONE && !isDroppable(copy.terms) ? 0 : setAside;
            calls.ended(copy);
        }
    }

    /**
     * Makes room for a copy that has begun to wait.
     *
     * @param content null if the copy was recovered or moved here
     */
    void added(Copy copy, @Nullable MessageContent content) {
        if (terms.ofFunction()) {
            // All its messages are guaranteed, and its keys order them.
            calls.added(copy, content == null ? Headers.NONE : content.headers());
            return;
        }
        Optional<String> key = copy.terms.orderingKey();
        if (content != null && (isDroppable(copy.terms) || key.isPresent() || copy.expires())) {
            labels.put(copy, new Label(content.topic(), content.headers().correlationId()));
        }
        if (content == null || copy.terms.priority() != QueueSubscription.LIVE) {
            if (!hasConsumer()) {
                key.ifPresent(present -> byKey.put(present, copy));
            }
            beginBacklog();
            return;
        }
        if (key.isPresent() && keysLeftOut && !hasConsumer()) {
            collectKeys(copy);
        }
        key.map(present -> byKey.put(present, copy))
                .ifPresent(replaced -> drop(replaced, DroppedMessage.Cause.COALESCED));
        backlog = Math.min(backlog, messages() - 1);
        backlogBytes = Math.min(backlogBytes, bytes() - copy.size);
        makeRoom(copy);
        if (terms.onSlow() == SlowConsumerPolicy.DISCONNECT && isBeyondBuffer(copy)) {
            disconnect(copy, content);
        }
    }

    private void collectKeys(Copy arriving) {
        keysLeftOut = false;
        copies.waiting().stream()
                .filter(copy -> copy != arriving)
                .sorted(BY_AGE)
                .forEach(copy -> copy.terms.orderingKey().ifPresent(key -> byKey.put(key, copy)));
    }

    private void makeRoom(Copy arriving) {
        boolean keepsOldest =
                hasConsumer()
                        && terms.onSlow() != SlowConsumerPolicy.DROP_OLDEST
                        && terms.onSlow() != SlowConsumerPolicy.COALESCE
                        && isDroppable(arriving.terms);
        if (keepsOldest && terms.onSlow() == SlowConsumerPolicy.BLOCK) {
            // With BLOCK, a full queue refuses a send before its write, and the sender waits. This
            // message is already stored, so it stays. The excess is at most the writes that were
            // under way.
            return;
        }
        while (arriving.isWaiting()
                && !droppable.isEmpty()
                && isBeyondLimits(messages(), bytes() - arriving.size)) {
            Copy victim = keepsOldest ? arriving : droppable.first();
            drop(
                    victim,
                    victim == arriving ? DroppedMessage.Cause.NEWEST : DroppedMessage.Cause.OLDEST);
        }
    }

    /*
     * The number of messages includes the new one, but the bytes do not. So one message may exceed
     * the byte limit.
     */
    private boolean isBeyondLimits(long messages, long bytes) {
        SubscriptionLimits limits = terms.limits();
        if (!hasConsumer()) {
            return messages > limits.messages() || bytes >= limits.bytes();
        }
        // Guaranteed messages that were admitted beyond the limits take nothing from the buffer.
        long kept = Math.max(limits.messages(), messages() - unguaranteed);
        long keptBytes = Math.max(limits.bytes(), bytes() - unguaranteedBytes);
        return messages - Math.max(kept, backlog) > limits.buffer()
                || bytes - Math.max(keptBytes, backlogBytes) >= limits.bufferBytes();
    }

    private boolean isBeyondBuffer(Copy arriving) {
        return isDroppable(arriving.terms)
                && hasConsumer()
                && consumers().get(0).credit() <= 0
                && (group().ready.size() - backlog > terms.limits().buffer()
                        || bytes() - arriving.size - backlogBytes >= terms.limits().bufferBytes());
    }

    private void disconnect(Copy arriving, MessageContent content) {
        ConsumerState slow = consumers().get(0);
        SubscriptionLimits limits = terms.limits();
        end(
                slow,
                MpregException.of(
                        ErrorCode.LIMIT_REACHED,
                        "the consumer of queue '" + queue + "' is too slow",
                        Map.of(
                                "limit",
                                limits.buffer(),
                                "limitBytes",
                                limits.bufferBytes(),
                                "topic",
                                content.topic().orElse(""),
                                "messageId",
                                arriving.id().toString())));
        beginBacklog();
    }

    private void drop(Copy copy, DroppedMessage.Cause cause) {
        report(copy, cause);
        copies.fire(copy, Copy.Event.DISCARD);
    }

    /** Reports a copy that is about to be given up. */
    void report(Copy copy, DroppedMessage.Cause cause) {
        Label label = labels.getOrDefault(copy, Label.UNKNOWN);
        step.effects()
                .subscription()
                .dropped()
                .add(new DroppedMessage(copy.id(), label.topic, label.correlationId, cause));
    }

    /**
     * Ends the consumers whose place a ranked consumer takes, or throws if it has to give way.
     *
     * @param returning true if an owner has accepted the consumer before, so that others are newer
     */
    void seat(ConsumerState consumer, boolean returning) {
        List<ConsumerState> rivals =
                consumers().stream()
                        .filter(
                                other ->
                                        consumer.sharing != ConsumerSharing.SHARED
                                                || other.sharing != ConsumerSharing.SHARED)
                        .toList();
        for (ConsumerState rival : rivals) {
            boolean newer = returning && !(rival.provisional && rival.rank < consumer.rank);
            if (newer || (!returning && areInstances(consumer, rival))) {
                throw taken(consumer, rival);
            }
        }
        rivals.forEach(rival -> end(rival, taken(consumer, rival)));
        if (!hasConsumer()) {
            // The new consumer is told how many messages wait for it. Under the COALESCE policy a
            // new message replaces a waiting one with the same key, which would make that number
            // wrong. So forget the keys of the messages that wait now.
            byKey.clear();
            keysLeftOut = true;
            beginBacklog();
        }
    }

    /** Returns whether two consumers are an application's instances in the JVMs of two nodes. */
    private static boolean areInstances(ConsumerState one, ConsumerState other) {
        return one.sharing == ConsumerSharing.IN_PROCESS
                && other.sharing == ConsumerSharing.IN_PROCESS
                && !one.node().equals(other.node());
    }

    private MpregException taken(ConsumerState one, ConsumerState other) {
        return MpregException.of(
                ErrorCode.CONFLICT,
                "another subscriber has durable name '" + terms.name() + "'",
                areInstances(one, other)
                        ? Map.of("queue", queue, "instance", true)
                        : Map.of("queue", queue));
    }

    private void end(ConsumerState consumer, MpregException why) {
        detach.accept(consumer);
        step.effects().subscription().ended().put(consumer, why);
    }

    private void beginBacklog() {
        backlog = messages();
        backlogBytes = bytes();
    }

    /**
     * Returns the function from the send time of a message in another part of this queue to the
     * priority that puts it behind the older messages here, and ahead of those that began later.
     */
    public LongToIntFunction priorityByAge() {
        if (terms.ofFunction()) {
            return sentAt -> Priority.values().length;
        }
        NavigableMap<Integer, Long> oldest = new TreeMap<>();
        copies.waiting()
                .forEach(copy -> oldest.merge(copy.terms.priority(), copy.sentAt, Math::min));
        int first = (oldest.isEmpty() ? QueueSubscription.LIVE : oldest.lastKey()) + 1;
        return sentAt ->
                oldest.entrySet().stream()
                        .filter(run -> run.getValue() <= sentAt)
                        .mapToInt(Map.Entry::getKey)
                        .findFirst()
                        .orElse(first);
    }

    /** Returns the number of waiting messages with each id that outlive a wall-clock time. */
    public Map<Ulid, Integer> waitingIds(long millis) {
        Map<Ulid, Integer> counts = new HashMap<>();
        copies.waiting().stream()
                .filter(copy -> copy.terms.expiresAt() > millis)
                .forEach(copy -> counts.merge(copy.id(), 1, Integer::sum));
        return counts;
    }

    public SubscriptionGauges gauges() {
        return new SubscriptionGauges(
                messages(),
                messages() - unguaranteed,
                bytes(),
                hasConsumer() || groups.ranks.isCallingRoll()
                        ? OptionalLong.empty()
                        : OptionalLong.of(step.now() - group().emptySince));
    }

    private static boolean isDroppable(DeliveryTerms message) {
        return message.guarantee() == Guarantee.FIRE_AND_FORGET;
    }

    private long messages() {
        return capacity.messages().taken();
    }

    private long bytes() {
        return capacity.bytes().taken();
    }

    private boolean hasConsumer() {
        return !consumers().isEmpty();
    }

    private List<ConsumerState> consumers() {
        return group().consumers;
    }

    private ConsumerGroup group() {
        return groups.all().get(0);
    }
}
