package io.mpreg.engine.pubsub.backlog;

import io.mpreg.api.Ulid;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.engine.pubsub.spi.SubscriptionTerms;
import io.mpreg.engine.route.UnifiedMessage;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Selects the backlog messages for a new subscription. The subscription is registered between two
 * publications, so all earlier messages come from the backlog and all later ones come live.
 *
 * <p><b>Threads.</b> Used by one thread at a time.
 */
public final class BacklogReplay {

    private final Backlog backlog;
    private final SubscriptionSpec spec;
    private final SubscriptionTerms terms;
    private long end;
    private boolean cancelled;
    private @Nullable Runnable onRegistration;
    private boolean deferred;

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
                        backlog.clock.millis())
                : List.of();
    }

    /** Returns the matching entries from before the registration, in order. */
    public List<BacklogEntry> retained() {
        return backlog.select(terms.patterns(), end);
    }

    /** Returns those of some ordered messages that a subscription made at a time asks for. */
    public List<UnifiedMessage> wanted(List<UnifiedMessage> all, long now) {
        List<UnifiedMessage> asked =
                spec.since().isPresent() ? after(spec.since().get(), all) : recent(all, now);
        return asked.stream().filter(message -> message.deadline() > now).toList();
    }

    private static List<UnifiedMessage> after(Ulid since, List<UnifiedMessage> all) {
        for (int i = all.size() - 1; i >= 0; i--) {
            if (all.get(i).id().equals(since)) {
                return all.subList(i + 1, all.size());
            }
        }
        return all.stream().filter(message -> message.id().compareTo(since) > 0).toList();
    }

    private List<UnifiedMessage> recent(List<UnifiedMessage> all, long now) {
        Duration longest = backlog.settings.backlogTime();
        Duration back = spec.backlog().compareTo(longest) > 0 ? longest : spec.backlog();
        long from = now - back.toMillis();
        return all.stream().filter(message -> message.timestamp() >= from).toList();
    }
}
