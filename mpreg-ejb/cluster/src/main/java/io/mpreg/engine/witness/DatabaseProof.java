package io.mpreg.engine.witness;

import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.cluster.spi.VoteTable;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The proof that two nodes use one database; with two, each could win a row of its own. A node
 * writes its incarnation into the row of its place in the view, until every member has read it
 * there. So later incarnations use the same few rows.
 *
 * <p><b>Threads.</b> Used by the vote's loop.
 */
final class DatabaseProof {
    private static final long PAUSE_MS = 500;

    /** A few misses can be due to a restore, or to a node outside the view with the same place. */
    private static final int MISSES = 6;

    /**
     * A node's part of the proof.
     *
     * @param place the row that it has written; -1 for none
     * @param proven the members whose rows it has read
     */
    record Progress(int place, List<Member> proven) {
        static final Progress NONE = new Progress(-1, List.of());
    }

    private final VoteContext context;
    private final Errand writing;
    private final Errand reading;
    private final Set<Member> proven = new LinkedHashSet<>();
    private final Map<Member, Integer> misses = new LinkedHashMap<>();
    private int place = -1;
    private boolean awaited;

    DatabaseProof(VoteContext context, Supplier<Errand> errands) {
        this.context = context;
        writing = errands.get();
        reading = errands.get();
    }

    void step(List<Member> others, Function<Member, Progress> progress, boolean casting) {
        proven.retainAll(others);
        misses.keySet().removeIf(one -> proven.contains(one) || !others.contains(one));
        Member self = context.cluster().self();
        int at = context.cluster().members().indexOf(self);
        // A holder writes in advance, as it may have lost the database when its partner returns.
        awaited =
                (casting && at != place)
                        || others.stream()
                                .anyMatch(one -> !progress.apply(one).proven.contains(self));
        if (awaited && writing.isDue(PAUSE_MS)) {
            write(at, holder(self));
        }
        if (reading.isDue(PAUSE_MS)) {
            others.stream()
                    .filter(one -> !proven.contains(one) && progress.apply(one).place >= 0)
                    .min(Comparator.comparingInt(one -> misses.getOrDefault(one, 0)))
                    .ifPresent(one -> read(progress.apply(one).place, one));
        }
    }

    private void write(int at, long holder) {
        VoteTable table = context.table();
        String id = context.proofRow(at);
        writing.send(
                () ->
                        table.raise(id, 0, 0)
                                .thenCompose(
                                        row ->
                                                row.holder() == holder
                                                        ? CompletableFuture.completedFuture(row)
                                                        : table.raise(id, row.turn() + 1, holder)),
                row -> place = at);
    }

    private void read(int at, Member writer) {
        reading.send(
                () -> context.table().raise(context.proofRow(at), 0, 0),
                row -> {
                    if (row.holder() == holder(writer)) {
                        proven.add(writer);
                    } else {
                        misses.merge(writer, 1, Integer::sum);
                    }
                });
    }

    private static long holder(Member member) {
        return Math.max(1, member.incarnation() & Long.MAX_VALUE);
    }

    Progress progress() {
        return new Progress(place, List.copyOf(proven));
    }

    /** Returns a member whose row is missing again and again. */
    Optional<Member> stranger() {
        return misses.entrySet().stream()
                .filter(one -> one.getValue() >= MISSES)
                .map(Map.Entry::getKey)
                .findFirst();
    }

    /** Returns the cause if this node cannot write its row, which a poll would not notice. */
    String failure() {
        return awaited ? writing.failure() : "";
    }
}
