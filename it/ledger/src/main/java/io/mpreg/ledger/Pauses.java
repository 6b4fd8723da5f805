package io.mpreg.ledger;

import io.mpreg.ledger.app.Entry;
import io.mpreg.ledger.app.Kind;
import io.mpreg.ledger.app.Receivers;
import io.mpreg.ledger.app.Saga;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;

/**
 * The longest pause of each kind of work during one fault. Work pauses from the time at which it is
 * due until the partner answers its last try. Thread-safe.
 */
final class Pauses {

    /** The longest pause of work that needs no row of a server that is silent or cut off. */
    private static final Duration LIMIT = Duration.ofSeconds(15);

    private static final Duration STEP_TIMEOUT = Duration.ofSeconds(30);

    private record Work(Kind kind, Entry entry) {}

    private final InstantSource clock;
    private final Map<Work, Instant> due = new HashMap<>();
    private final Map<Work, Instant> answered = new HashMap<>();
    private BiPredicate<Kind, Entry> excused = (kind, entry) -> false;
    private Instant from = Instant.MIN;
    private long lastDueTime;

    Pauses(InstantSource clock) {
        this.clock = clock;
    }

    /**
     * Judges a pause. One that is longer by a step's timeout has a rule of its own.
     *
     * @param faults 2 if the database was slow or away too, which doubles the limit
     */
    static Optional<Violation> violation(Kind kind, Duration pause, int faults) {
        Duration limit = LIMIT.multipliedBy(faults);
        if (pause.compareTo(limit) <= 0) {
            return Optional.empty();
        }
        Duration rest = pause.minus(STEP_TIMEOUT);
        boolean timedOut = kind == Kind.STEP && !rest.isNegative() && rest.compareTo(limit) <= 0;
        return Optional.of(
                new Violation(
                        timedOut ? "paused for a timeout" : "paused",
                        kind + " for " + pause.toSeconds() + " s"));
    }

    /** Forgets all work so far. */
    synchronized void begin() {
        due.clear();
        answered.clear();
        countFromNow((kind, entry) -> false);
    }

    /** Leaves out the time until now, and some work. */
    synchronized void countFromNow(BiPredicate<Kind, Entry> except) {
        from = clock.instant();
        excused = except;
    }

    synchronized void posted(Entry entry) {
        for (Kind kind : Kind.values()) {
            if (kind.isPosted()) {
                due.put(new Work(kind, entry), clock.instant());
            }
        }
    }

    /** Notes the first step of a saga, if that step is sure to run. */
    synchronized void started(Saga saga) {
        Saga.Part first = saga.parts().get(0);
        if (saga.plot() == Saga.Plot.NONE && first.action() != Saga.Action.WAIT) {
            due.put(
                    new Work(Kind.STEP, first.entry()),
                    clock.instant().plusSeconds(first.delaySeconds()));
        }
    }

    synchronized void answered(Kind kind, Entry entry) {
        Work work = new Work(kind, entry);
        answered.put(work, clock.instant());
        if (kind == Kind.SCHEDULE && entry.id() > lastDueTime) {
            // The due times that the schedule has skipped belong to the pause.
            long first = lastDueTime == 0 ? entry.id() : lastDueTime + Receivers.PERIOD_SECONDS;
            due.put(work, Instant.ofEpochSecond(first));
            lastDueTime = entry.id();
        }
    }

    /**
     * Returns the pauses of the kinds that had work. Work without an answer has paused until now.
     */
    synchronized Map<Kind, Duration> longest() {
        Map<Kind, Duration> longest = new EnumMap<>(Kind.class);
        due.forEach(
                (work, time) -> {
                    if (!excused.test(work.kind, work.entry)) {
                        Duration pause =
                                Duration.between(
                                        Collections.max(List.of(time, from)),
                                        answered.getOrDefault(work, clock.instant()));
                        if (pause.compareTo(
                                        longest.computeIfAbsent(work.kind, any -> Duration.ZERO))
                                > 0) {
                            longest.put(work.kind, pause);
                        }
                    }
                });
        return longest;
    }
}
