package io.mpreg.engine.witness;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.engine.cluster.spi.VoteTable;
import io.mpreg.engine.cluster.spi.VoteTable.Row;
import io.mpreg.engine.time.Timers;
import io.mpreg.engine.time.VirtualTime;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;

/**
 * A seeded model of the database of a pair, on virtual time. A statement that was sent runs even if
 * its sender has died.
 *
 * <p><b>Threads.</b> Thread-safe. Statements run on the thread that advances the time.
 */
public final class SimulatedDatabase {

    private static final Duration GIVE_UP = Duration.ofSeconds(5);

    /** The longest delay of a statement while the database is flaky. */
    private static final Duration LATEST = Duration.ofSeconds(15);

    /** A node may have stopped waiting for a slower answer. */
    private static final Duration TIMELY = Duration.ofSeconds(1);

    private final VirtualTime time;
    private final SplittableRandom random;
    private final Map<String, Row> rows = new HashMap<>();
    private final Set<String> unreachableFor = new HashSet<>();

    /** The highest turn that the row of each seat has ever had. */
    private final Map<String, Long> highest = new HashMap<>();

    /** The number of claims before each node's start, or before its latest read of the turn. */
    private final Map<String, Long> knownClaims = new HashMap<>();

    private Duration slowness = Duration.ZERO;
    private boolean flaky;
    private long claims;
    private long lateUntil;

    /** The rows at one moment. */
    public record Backup(Map<String, Row> rows) {
        public Backup {
            rows = Map.copyOf(rows);
        }
    }

    public SimulatedDatabase(long seed, VirtualTime time) {
        this.time = time;
        this.random = new SplittableRandom(seed);
    }

    /** Returns the table for one run of a node, whose timers deliver the answers. */
    public synchronized VoteTable table(String node, Timers timers) {
        knownClaims.put(node, claims);
        return new Connection(node, timers);
    }

    /** Makes the further statements of some nodes fail, at once or after a wait. */
    public synchronized void away(String... nodes) {
        unreachableFor.addAll(List.of(nodes));
    }

    /** Adds a time to each statement, half of it before its commit. */
    public synchronized void slow(Duration each) {
        slowness = each;
    }

    /**
     * Delays some statements and answers, and loses others' answers. It mostly hits changes of the
     * turn.
     */
    public synchronized void flaky() {
        flaky = true;
    }

    /** Ends {@link #away}, {@link #slow} and {@link #flaky}. Delayed statements still arrive. */
    public synchronized void repair() {
        unreachableFor.clear();
        slowness = Duration.ZERO;
        flaky = false;
    }

    public synchronized boolean hasLateStatements() {
        return time.nanos() < lateUntil;
    }

    public synchronized Backup backUp() {
        return new Backup(rows);
    }

    public synchronized void restore(Backup backup) {
        empty();
        rows.putAll(backup.rows());
    }

    public synchronized void empty() {
        rows.clear();
    }

    /** Returns the highest turn in the row of any seat. */
    public synchronized long turn() {
        return highest.keySet().stream()
                .mapToLong(id -> VoteState.turnOf(read(id).turn()))
                .max()
                .orElse(0);
    }

    /** Returns the number of odd turns that nodes have won. */
    public synchronized long claims() {
        return claims;
    }

    /** Returns whether a node has neither read the turn nor started since the latest claim. */
    public synchronized boolean hasMissedClaim(String node) {
        return knownClaims.getOrDefault(node, claims) < claims;
    }

    private static boolean isSeat(String id) {
        return id.contains("/seat/");
    }

    private Row read(String id) {
        return rows.getOrDefault(id, Row.NONE);
    }

    private void write(String id, Row row) {
        if (read(id).turn() < row.turn()) {
            rows.put(id, row);
        }
        long turn = VoteState.turnOf(row.turn());
        if (isSeat(id) && highest.getOrDefault(id, 0L) < turn) {
            highest.put(id, turn);
            claims += turn % 2;
        }
    }

    private Duration upTo(Duration limit) {
        return Duration.ofNanos(random.nextLong(limit.toNanos()));
    }

    private enum Mishap {
        NONE,
        LATE_STATEMENT,
        LATE_ANSWER,
        LOST_ANSWER
    }

    private final class Connection implements VoteTable {
        private final String node;
        private final Timers timers;

        Connection(String node, Timers timers) {
            this.node = node;
            this.timers = timers;
        }

        @Override
        public CompletableFuture<Row> raise(String id, long turn, long holder) {
            return send(id, turn, () -> write(id, new Row(turn, holder)));
        }

        @Override
        public CompletableFuture<Void> delete(String id) {
            return send(id, 0, () -> rows.remove(id)).thenRun(() -> {});
        }

        private CompletableFuture<Row> send(String id, long turn, Runnable change) {
            CompletableFuture<Row> answer = new CompletableFuture<>();
            synchronized (SimulatedDatabase.this) {
                if (unreachableFor.contains(node)) {
                    fail(answer, random.nextBoolean() ? Duration.ofMillis(1) : GIVE_UP);
                    return answer;
                }
                boolean hit =
                        flaky
                                && ((isSeat(id) && turn > read(id).turn())
                                        || random.nextInt(10) == 0);
                Mishap mishap =
                        hit ? Mishap.values()[random.nextInt(Mishap.values().length)] : Mishap.NONE;
                long sent = time.nanos();
                Duration delay = oneWay();
                if (mishap == Mishap.LATE_STATEMENT) {
                    delay = upTo(LATEST);
                    lateUntil = Math.max(lateUntil, sent + delay.toNanos());
                }
                time.schedule(
                        delay,
                        () -> {
                            synchronized (SimulatedDatabase.this) {
                                change.run();
                                reply(id, sent, mishap, answer);
                            }
                        });
            }
            return answer;
        }

        private void reply(String id, long sent, Mishap mishap, CompletableFuture<Row> answer) {
            if (mishap == Mishap.LOST_ANSWER) {
                fail(answer, upTo(GIVE_UP));
                return;
            }
            Row row = read(id);
            long known = claims;
            timers.schedule(
                    mishap == Mishap.LATE_ANSWER ? upTo(GIVE_UP) : oneWay(),
                    () -> {
                        synchronized (SimulatedDatabase.this) {
                            if (isSeat(id) && time.nanos() - sent < TIMELY.toNanos()) {
                                knownClaims.merge(node, known, Math::max);
                            }
                        }
                        answer.complete(row);
                    });
        }

        private Duration oneWay() {
            return upTo(Duration.ofMillis(3)).plusNanos(slowness.toNanos() / 2);
        }

        private void fail(CompletableFuture<Row> answer, Duration delay) {
            timers.schedule(
                    delay,
                    () ->
                            answer.completeExceptionally(
                                    MpregException.of(
                                            ErrorCode.UNAVAILABLE,
                                            "the simulated database does not answer")));
        }
    }
}
