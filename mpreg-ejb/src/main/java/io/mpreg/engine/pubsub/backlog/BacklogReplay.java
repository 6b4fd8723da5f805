package io.mpreg.engine.pubsub.backlog;

import io.mpreg.api.Ulid;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.engine.pubsub.spi.SubscriptionTerms;
import java.time.Duration;
import java.util.List;

/**
 * Selects the backlog messages for a new subscription. The subscription is registered between two
 * publications, so all earlier messages come from the backlog and all later ones come live.
 *
 * <p><b>Threads.</b> Confined to the subscribing thread.
 */
public final class BacklogReplay {

    private final Backlog backlog;
    private final SubscriptionSpec spec;
    private final SubscriptionTerms terms;
    private long end;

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
                });
    }

    /** Returns whether the subscription asks for a replay. */
    public boolean isWanted() {
        return spec.since().isPresent() || !spec.backlog().isZero();
    }

    /** Returns the messages to replay, in order. */
    public List<BacklogEntry> messages() {
        if (!isWanted()) {
            return List.of();
        }
        long now = backlog.clock.millis();
        List<BacklogEntry> all = backlog.select(terms.patterns(), end);
        all.removeIf(entry -> entry.message.deadline() <= now);
        return spec.since().isPresent() ? after(spec.since().get(), all) : recent(all);
    }

    private static List<BacklogEntry> after(Ulid since, List<BacklogEntry> all) {
        for (int i = all.size() - 1; i >= 0; i--) {
            if (all.get(i).message.id().equals(since)) {
                return all.subList(i + 1, all.size());
            }
        }
        return all.stream().filter(entry -> entry.message.id().compareTo(since) > 0).toList();
    }

    private List<BacklogEntry> recent(List<BacklogEntry> all) {
        Duration longest = backlog.settings.backlogTime();
        Duration back = spec.backlog().compareTo(longest) > 0 ? longest : spec.backlog();
        long from = backlog.clock.millis() - back.toMillis();
        return all.stream().filter(entry -> entry.message.timestamp() >= from).toList();
    }
}
