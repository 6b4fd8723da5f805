package io.mpreg.engine.witness;

import io.mpreg.engine.cluster.spi.Sighting;
import io.mpreg.engine.cluster.spi.Sighting.Life;
import io.mpreg.engine.cluster.spi.VoteTable;
import io.mpreg.wire.Sha256;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The signs of life that nodes leave in a database while they miss each other. Each such node
 * counts up in a row of its own, and reads the rows of the absent ones. In a pair it also reads the
 * age row, which a node that serves alone writes. The signs decide nothing: they inform an
 * operator.
 *
 * <p><b>Threads.</b> Used by the vote's loop. Any thread may call {@link #of}.
 */
final class SignsOfLife {

    static final long PAUSE_MS = 250;

    /** The time without a change after which a row is silent. */
    private static final long QUIET_MS = 6_000;

    /** The time after which a statement counts as lost, and what was read as unknown. */
    private static final long STALE_MS = 15_000;

    /**
     * The vote shares the connection, so the pause is this multiple of the last statement's time.
     */
    private static final int REST = 4;

    private static final int MAX_NODES = 16;

    /**
     * A row as it was last read.
     *
     * @param steadySince the time since which it has had this content
     * @param moves whether it has ever been seen to change
     */
    private record Seen(VoteTable.Row row, long readAt, long steadySince, boolean moves) {
        Seen next(VoteTable.Row read, long now) {
            boolean changed = read.turn() != 0 && read.turn() != row.turn();
            return new Seen(read, now, changed ? now : steadySince, moves || changed);
        }

        boolean isQuiet() {
            return readAt - steadySince >= QUIET_MS;
        }

        boolean isAlive() {
            return moves && !isQuiet();
        }
    }

    private final VoteContext context;
    private final VoteTable table;
    private final Errand errand;
    private final Queue<Runnable> round = new ArrayDeque<>();
    private final Map<String, Seen> rows = new ConcurrentHashMap<>();

    /** The rows that may exist because of this node's absence or another's. */
    private final Set<String> litter = new HashSet<>();

    private volatile String ageRow = "";
    private volatile boolean failing;
    private long count;
    private long tookMs;
    private long pauseMs = PAUSE_MS;

    SignsOfLife(VoteContext context, VoteTable table, Executor loop) {
        this.context = context;
        this.table = table;
        this.errand = new Errand(context.clock(), loop);
    }

    /**
     * Sends the next statement, if it is due.
     *
     * @param serves false for a node that stays apart until an operator acts
     */
    void step(boolean serves) {
        failing = !errand.failure().isEmpty();
        if (errand.isDue(errand.isOpen() ? STALE_MS : pauseMs)) {
            if (round.isEmpty()) {
                plan(serves);
            }
            if (!round.isEmpty()) {
                round.remove().run();
            }
        }
    }

    private void plan(boolean serves) {
        List<String> away = away().stream().sorted().limit(MAX_NODES).toList();
        long seat = context.file().wanted().seat();
        Set<String> used = new HashSet<>();
        ageRow = seat != 0 && !away.isEmpty() ? context.ageRow(seat) : "";
        if (!ageRow.isEmpty()) {
            used.add(ageRow);
            read(ageRow);
        }
        if (serves && !away.isEmpty()) {
            String own = lifeRow(context.cluster().self().node());
            used.add(own);
            litter.add(own);
            round.add(() -> send(() -> table.raise(own, count + 1, 0), row -> count = row.turn()));
        }
        for (String node : away) {
            used.add(lifeRow(node));
            litter.add(lifeRow(node));
            read(lifeRow(node));
        }
        rows.keySet().retainAll(used);
        List<String> ended = litter.stream().filter(id -> !used.contains(id)).sorted().toList();
        for (String id : ended) {
            litter.remove(id);
            round.add(() -> send(() -> table.delete(id).thenApply(done -> id), done -> {}));
        }
    }

    private Set<String> away() {
        return context.cluster().standing().away();
    }

    private void read(String id) {
        round.add(() -> send(() -> table.raise(id, 0, 0), row -> seen(id, row)));
    }

    private void seen(String id, VoteTable.Row row) {
        long now = context.now();
        // A change since a stale reading may be old.
        rows.merge(
                id,
                new Seen(row, now, now, false),
                (before, first) -> isFresh(before) ? before.next(row, now) : first);
    }

    private <T> void send(Supplier<CompletableFuture<T>> statement, Consumer<T> handler) {
        long began = context.now();
        errand.send(
                statement,
                answer -> {
                    long took = context.now() - began;
                    // One statement that has sat out an outage does not show a slow database.
                    pauseMs = Math.max(PAUSE_MS, Math.min(STALE_MS, REST * Math.min(took, tookMs)));
                    tookMs = took;
                    handler.accept(answer);
                });
    }

    /* With a digest, the longest names fit into an id. */
    private String lifeRow(String node) {
        return context.name()
                + "/life/"
                + Sha256.hex(node.getBytes(StandardCharsets.UTF_8)).substring(0, 32);
    }

    Sighting of(String node) {
        Seen own = rows.get(lifeRow(node));
        Seen age = rows.get(ageRow);
        StoredTurn mine = context.file().wanted();
        boolean isAhead =
                age != null
                        && context.cluster().standing().voters().contains(node)
                        && age.row.holder() != mine.store()
                        && age.row.turn() >>> Integer.SIZE >= mine.turn()
                        && age.row.turn() != 0;
        long alone = isAhead && age != null ? age.row.turn() & 0xFFFF_FFFFL : 0;
        boolean serves = isAhead && age != null && isFresh(age) && age.isAlive();
        return new Sighting(node, serves ? Life.ALIVE : life(own), alone, serves);
    }

    private Life life(@Nullable Seen seen) {
        if (seen == null || !isFresh(seen)) {
            return failing ? Life.UNKNOWN : Life.PENDING;
        }
        if (seen.isAlive()) {
            return Life.ALIVE;
        }
        return failing ? Life.UNKNOWN : seen.isQuiet() ? Life.SILENT : Life.PENDING;
    }

    private boolean isFresh(Seen seen) {
        return context.now() - seen.readAt < STALE_MS;
    }
}
