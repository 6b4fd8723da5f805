package io.mpreg.engine.schedule;

import io.mpreg.engine.cluster.spi.ErrorCodec;
import io.mpreg.engine.registry.spi.Tenure;
import io.mpreg.engine.time.Deadlines;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.Scheduler;
import io.mpreg.engine.time.SerialLoop;
import io.mpreg.engine.time.Timers;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListSet;
import org.jspecify.annotations.Nullable;

/**
 * Fires the schedules during one tenure. They wait in the order of their next steps, and one timer
 * wakes the first.
 *
 * <p><b>Threads.</b> Its state is confined to a loop; any thread may start and end it.
 */
final class ScheduleRunner {

    /** The longest sleep, because timers do not notice when the wall clock is set. */
    private static final long MAX_SLEEP = 1_000;

    private static final long MAX_DELAY = Duration.ofDays(1).toMillis();
    private static final long INVALID_SLEEP = 50;

    /** The steps after which outcomes and commits get their turn. */
    private static final int STEPS_PER_TURN = 256;

    private record Wake(long time, String name) {}

    private final Tenure tenure;
    private final ScheduleBook book;
    private final ScheduleSender sender;
    private final ScheduleCounts counts;
    private final Platform platform;
    private final long missedAfter;
    private final SerialLoop loop;
    private final SerialLoop.Step turn;
    private final PositionWriter positions;
    private final Set<String> changed = new ConcurrentSkipListSet<>();
    private final Map<String, Firing> firings = new HashMap<>();
    private final Map<String, Wake> wakes = new HashMap<>();
    private final NavigableSet<Wake> agenda =
            new TreeSet<>(Comparator.comparingLong(Wake::time).thenComparing(Wake::name));
    private Timers.@Nullable Timer timer;
    private Timers.@Nullable Timer clockCheck;
    private boolean loaded;
    private long lastTime;

    ScheduleRunner(
            Tenure tenure,
            ScheduleBook book,
            ScheduleSender sender,
            ScheduleCounts counts,
            Platform platform,
            Scheduler workers,
            ScheduleSettings settings) {
        this.tenure = tenure;
        this.book = book;
        this.sender = sender;
        this.counts = counts;
        this.platform = platform;
        this.missedAfter = Deadlines.millis(settings.missedAfter());
        this.loop = workers.loop();
        this.turn = loop.step(this::turn);
        this.positions = new PositionWriter(tenure, loop, workers, firings, this::afterCommit);
    }

    /** Begins to fire, and returns the action that ends it. */
    Runnable start() {
        Runnable stopListening =
                book.listen(
                        name -> {
                            changed.add(name);
                            turn.wake();
                        });
        if (book.size() > 0) {
            turn.wake();
        }
        return () -> {
            stopListening.run();
            loop.execute(this::close);
        };
    }

    private void close() {
        loop.close();
        Timers.cancel(timer);
        Timers.cancel(clockCheck);
        firings.keySet().forEach(counts.failing::remove);
    }

    private void turn() {
        long sleep = MAX_SLEEP;
        try {
            sleep = tenure.isValid() ? work(platform.clock().millis()) : INVALID_SLEEP;
        } finally {
            Timers.cancel(timer);
            Timers.cancel(clockCheck);
            if (sleep <= 0) {
                turn.wake();
            } else if (sleep != Deadlines.NEVER) {
                timer = platform.timers().schedule(Duration.ofMillis(sleep), turn::wake);
                if (sleep > MAX_SLEEP) {
                    clockCheck = platform.timers().upkeep(Duration.ofMillis(MAX_SLEEP), turn::wake);
                }
            }
        }
    }

    /** Takes the steps that are due, and returns the time until the next. */
    private long work(long now) {
        if (!loaded) {
            book.after("").forEach(schedule -> changed.add(schedule.name()));
            changed.addAll(tenure.keys(Position.KIND));
            loaded = true;
        }
        if (now < lastTime - MAX_SLEEP) {
            // The clock was set back, so retries would wait too long and positions may be ahead.
            List.copyOf(wakes.keySet()).forEach(name -> wakeAt(name, now));
        }
        lastTime = now;
        for (int i = 0; i < STEPS_PER_TURN && !changed.isEmpty(); i++) {
            String name = changed.iterator().next();
            changed.remove(name);
            follow(name, now);
        }
        for (int i = 0;
                i < STEPS_PER_TURN && !agenda.isEmpty() && agenda.first().time <= now;
                i++) {
            String name = agenda.first().name;
            wakeAt(name, Deadlines.NEVER);
            step(Objects.requireNonNull(firings.get(name)), now);
        }
        if (!changed.isEmpty()) {
            return 0;
        }
        return agenda.isEmpty()
                ? Deadlines.NEVER
                : Math.min(MAX_DELAY, agenda.first().time - platform.clock().millis());
    }

    private void follow(String name, long now) {
        StoredSchedule schedule = book.find(name).orElse(null);
        Firing firing = firings.get(name);
        if (schedule == null) {
            firings.remove(name);
            counts.failing.remove(name);
            positions.changed(name);
        } else if (firing == null || firing.schedule().serial() != schedule.serial()) {
            Optional<Position> found = tenure.find(Position.KIND, name).map(Position::of);
            firings.put(name, new Firing(schedule, found, now, missedAfter, counts));
        } else if (!schedule.equals(firing.schedule())) {
            firing.redefine(schedule, now);
        }
        wakeAt(name, schedule == null ? Deadlines.NEVER : now);
    }

    private void step(Firing firing, long now) {
        String name = firing.schedule().name();
        Firing.Step next = firing.next(now);
        if (!firing.isCommitted()) {
            positions.changed(name);
        }
        if (!next.sends()) {
            wakeAt(name, next.time());
            return;
        }
        long series = firing.position().series();
        sender.send(firing.schedule(), series, next.time())
                .whenCompleteAsync(
                        (outcome, failure) -> ended(firing, series, next.time(), outcome, failure),
                        loop);
    }

    private void ended(
            Firing firing,
            long series,
            long due,
            ScheduleSender.Outcome outcome,
            @Nullable Throwable failure) {
        String name = firing.schedule().name();
        if (!firing.equals(firings.get(name))) {
            return;
        }
        long now = platform.clock().millis();
        if (failure == null) {
            firing.sent(series, due, outcome, now);
            wakeAt(name, now);
        } else {
            wakeAt(name, firing.failed(ErrorCodec.typed(failure), now));
        }
        if (!firing.isCommitted()) {
            positions.changed(name);
        }
        turn.wake();
    }

    /* A schedule without a time of its own may be waiting for this commit. */
    private void afterCommit(String name) {
        if (!wakes.containsKey(name)) {
            wakeAt(name, platform.clock().millis());
            turn.wake();
        }
    }

    private void wakeAt(String name, long time) {
        Wake before = wakes.remove(name);
        if (before != null) {
            agenda.remove(before);
        }
        if (time != Deadlines.NEVER) {
            Wake wake = new Wake(time, name);
            wakes.put(name, wake);
            agenda.add(wake);
        }
    }
}
