package io.mpreg.engine.pubsub.backlog;

import io.mpreg.api.Ulid;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.engine.pubsub.spi.SubscriptionTerms;
import io.mpreg.engine.route.UnifiedMessage;
import io.mpreg.engine.time.Deadlines;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Selects the backlog messages for a new subscription. The subscription is registered between two
 * publications, so all earlier messages come from the backlog and all later ones come live.
 *
 * <p><b>Threads.</b> Used by one thread at a time.
 */
public final class BacklogReplay {
    /** The difference from a clock up to which an id counts as generated, and not as chosen. */
    private static final long ID_TOLERANCE_MS = 60_000;

    private final Backlog backlog;
    private final SubscriptionSpec spec;
    private final SubscriptionTerms terms;
    private long end;
    private boolean cancelled;
    private @Nullable Runnable onRegistration;
    private boolean deferred;
    private long lostHere = Backlog.NOTHING_LOST;
    private volatile boolean truncated;

    public BacklogReplay(Backlog backlog, SubscriptionSpec spec, SubscriptionTerms terms) {

        this.backlog = backlog;
        this.spec = spec;
        this.terms = terms;
    }

    /** Runs the registration between two publications, and marks the end of the replay. */
    public void register(Runnable registration) {
        backlog.sequencer.exclusively(
                () -> {
                    registration.run();
                    end = backlog.end();
                    if (onRegistration != null && isWanted() && !cancelled) {
                        deferred = true;
                        onRegistration.run();
                    }
                });
    }

    /** Returns whether the subscription asks for a replay. */
    public boolean isWanted() {
        return spec.since().isPresent() || !spec.backlog().isZero();
    }

    /**
     * Replays nothing, because the subscription's group has had the messages. Call it before {@link
     * #register}.
     */
    public void cancel() {
        cancelled = true;
    }

    /**
     * Leaves the start of a replay to the caller, who adds the messages of other nodes.
     *
     * @param onRegistration runs together with the registration, if there is to be a replay
     */
    public void defer(Runnable onRegistration) {
        this.onRegistration = onRegistration;
    }

    /** Returns whether the subscription must wait for the messages of other nodes. */
    public boolean isDeferred() {
        return deferred;
    }

    /** Returns this node's messages to replay, in order. */
    public List<UnifiedMessage> messages() {
        return isWanted() && !cancelled
                ? wanted(
                        retained().stream().map(entry -> entry.message).toList(),
                        Backlog.NOTHING_LOST,
                        backlog.clock.millis())
                : List.of();
    }

    /** Returns the matching entries from before the registration, in order. */
    public List<BacklogEntry> retained() {
        List<BacklogEntry> all = backlog.select(terms.patterns(), end);
        long from =
                spec.since().stream()
                        .flatMap(id -> all.stream().filter(one -> one.message.id().equals(id)))
                        .mapToLong(entry -> entry.order)
                        .max()
                        .orElse(Backlog.BEGINNING);
        lostHere = backlog.lostUntil(terms.patterns(), from);
        return all;
    }

    /**
     * Returns those of some ordered messages that a subscription made at a time asks for.
     *
     * @param lostElsewhere the latest timestamp of a message that other nodes have failed to supply
     */
    public List<UnifiedMessage> wanted(List<UnifiedMessage> all, long lostElsewhere, long now) {
        long lostUntil = Math.max(lostHere, lostElsewhere);
        List<UnifiedMessage> asked =
                spec.since().isPresent()
                        ? after(spec.since().get(), all, lostUntil, now)
                        : recent(all, lostUntil, now);
        return asked.stream().filter(message -> message.deadline() > now).toList();
    }

    /** Returns whether the messages that were selected may lack some that were asked for. */
    public boolean isTruncated() {
        return truncated;
    }

    private List<UnifiedMessage> after(
            Ulid since, List<UnifiedMessage> all, long lostUntil, long now) {
        for (int i = all.size() - 1; i >= 0; i--) {
            if (all.get(i).id().equals(since)) {
                truncated = lostUntil >= all.get(i).timestamp();
                return all.subList(i + 1, all.size());
            }
        }
        // A publisher has chosen such an id, so any message may have followed it.
        if (isAhead(since, now)) {
            truncated = true;
            return all;
        }
        // What followed a message from before the node's start has gone with its heap.
        truncated = lostUntil >= since.millis() || since.millis() < backlog.startedAt;
        return all.stream().filter(message -> follows(message, since, now)).toList();
    }

    /* An id orders the messages of one millisecond, but only if it has the time of its message. */
    private static boolean follows(UnifiedMessage message, Ulid since, long now) {
        Ulid id = message.id();
        boolean chosen = isAhead(id, now) || id.millis() < message.timestamp() - ID_TOLERANCE_MS;
        return chosen ? message.timestamp() >= since.millis() : id.compareTo(since) > 0;
    }

    private static boolean isAhead(Ulid id, long now) {
        return id.millis() > now + ID_TOLERANCE_MS;
    }

    private List<UnifiedMessage> recent(List<UnifiedMessage> all, long lostUntil, long now) {
        long asked = now - Math.min(now, Deadlines.millis(spec.backlog()));
        long from = Math.max(asked, now - Deadlines.millis(backlog.settings.backlogTime()));
        truncated =
                lostUntil >= asked
                        || all.stream()
                                .anyMatch(
                                        one -> one.timestamp() >= asked && one.timestamp() < from);
        return all.stream().filter(message -> message.timestamp() >= from).toList();
    }
}
