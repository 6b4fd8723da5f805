package io.mpreg.engine.pubsub.backlog;

import io.mpreg.api.Ulid;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.engine.pubsub.spi.SubscriptionTerms;
import java.time.Duration;
import java.util.List;

/**
 * What a new subscription wants of the past, and where the past ends for it: the subscription is
 * filed between two messages, so that everything before comes from the backlog and everything after
 * comes live, whatever publishers do meanwhile.
 *
 * <p><b>Threads.</b> Belongs to the thread that subscribes.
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

    /** Files the subscription; the past ends here. */
    public void register(Runnable filing) {
        backlog.sequencer.exclusively(
                () -> {
                    filing.run();
                    end = backlog.end();
                });
    }

    /** Whether the subscription asks for the past. */
    public boolean isWanted() {
        return spec.since().isPresent() || !spec.backlog().isZero();
    }

    /** The messages that are to be replayed, in their order. */
    public List<BacklogEntry> messages() {
        if (!isWanted()) {
            return List.of();
        }
        long now = backlog.clock.millis();
        List<BacklogEntry> all = backlog.select(terms.patterns(), end);
        all.removeIf(kept -> kept.message.deadline() <= now);
        return spec.since().isPresent() ? after(spec.since().get(), all) : recent(all);
    }

    private static List<BacklogEntry> after(Ulid since, List<BacklogEntry> all) {
        for (int i = all.size() - 1; i >= 0; i--) {
            if (all.get(i).message.id().equals(since)) {
                return all.subList(i + 1, all.size());
            }
        }
        return all.stream().filter(kept -> kept.message.id().compareTo(since) > 0).toList();
    }

    private List<BacklogEntry> recent(List<BacklogEntry> all) {
        Duration longest = backlog.settings.backlogTime();
        Duration back = spec.backlog().compareTo(longest) > 0 ? longest : spec.backlog();
        long from = backlog.clock.millis() - back.toMillis();
        return all.stream().filter(kept -> kept.message.timestamp() >= from).toList();
    }
}
