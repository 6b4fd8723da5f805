package io.mpreg.engine.queue;

import io.mpreg.api.Ulid;
import io.mpreg.api.queue.DeadLetter;
import io.mpreg.api.queue.RedriveSpec;
import io.mpreg.engine.queue.live.LiveQueue;
import io.mpreg.engine.queue.live.WriteResult;
import io.mpreg.engine.queue.repair.ContentFilter;
import io.mpreg.engine.queue.repair.PacedJob;
import io.mpreg.engine.queue.repair.Redrive;
import io.mpreg.engine.queue.spi.DeadLetterCause;
import io.mpreg.engine.queue.spi.MessageContent;
import io.mpreg.engine.queue.state.Copy;
import io.mpreg.engine.queue.state.DeadLetters;
import io.mpreg.engine.queue.state.QueueState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/** Lists and redrives the dead letters of a queue, and purges them or its messages. */
final class DeadLetterAdmin {

    private final QueuePlacement placement;
    private final LiveQueue queue;

    DeadLetterAdmin(QueuePlacement placement, LiveQueue queue) {
        this.placement = placement;
        this.queue = queue;
    }

    /**
     * Lists a page of dead letters.
     *
     * @param ids the message ids to list; empty for all
     * @param after the number of the previous page's last dead letter
     * @param sink returns false if the dead letter does not fit on the page
     * @return the number of this page's last dead letter; empty after the last page
     */
    Optional<Long> list(Set<Ulid> ids, int limit, long after, Predicate<DeadLetter> sink) {
        List<DeadLetters.Dead> next =
                queue.call(
                        state -> state.deadLetters().after(after, dead -> isOne(dead, ids), limit));
        long last = after;
        for (DeadLetters.Dead dead : next) {
            if (!sink.test(letter(dead))) {
                return Optional.of(last);
            }
            last = dead.number();
        }
        return next.size() < limit ? Optional.empty() : Optional.of(last);
    }

    private static boolean isOne(DeadLetters.Dead dead, Set<Ulid> ids) {
        return ids.isEmpty() || ids.contains(dead.copy().id());
    }

    private DeadLetter letter(DeadLetters.Dead dead) {
        Copy copy = dead.copy();
        MessageContent content = queue.read(copy.ref());
        return new DeadLetter(
                copy.id(),
                queue.name(),
                content.topic(),
                content.payload(),
                content.headers(),
                dead.cause().reason(),
                dead.cause().attempts(),
                dead.cause().lastError(),
                Instant.ofEpochMilli(copy.sentAt()),
                Instant.ofEpochMilli(dead.cause().diedAt()));
    }

    /** Prepares a redrive, which the caller has to begin. */
    Redrive redrive(RedriveSpec spec, Predicate<DeadLetterCause> causes) {
        String to = spec.to().orElse(queue.name());
        if (!placement.exists(to)) {
            placement.served().get(to);
        }
        ContentFilter filter = ContentFilter.of(spec);
        List<DeadLetters.Dead> chosen = new ArrayList<>();
        for (DeadLetters.Dead dead : select(new HashSet<>(spec.messageIds()))) {
            DeadLetterCause cause = dead.cause();
            boolean fits =
                    spec.reason()
                            .map(r -> cause.reason().contains(r) || cause.lastError().contains(r))
                            .orElse(true);
            if (fits
                    && causes.test(cause)
                    && (filter.takesAll() || filter.takes(queue.read(dead.copy().ref())))) {
                chosen.add(dead);
            }
        }
        return new Redrive(
                placement, queue, to, chosen, spec.ratePerSecond().orElse(PacedJob.UNLIMITED));
    }

    /**
     * Removes messages in one step, and returns their number once that is stored. An orderly move
     * comes before or after it.
     */
    long purge(Function<QueueState, Long> removal) {
        if (!queue.pins().beginJob()) {
            throw queue.moving();
        }
        try {
            WriteResult stored = new WriteResult();
            long purged = queue.call(stored, removal);
            queue.shared().store.drive();
            queue.shared().store.awaitReplicas();
            placement.await(stored);
            return purged;
        } finally {
            queue.pins().endJob();
        }
    }

    private List<DeadLetters.Dead> select(Set<Ulid> ids) {
        return queue.call(state -> state.deadLetters().all()).stream()
                .filter(dead -> isOne(dead, ids))
                .toList();
    }
}
