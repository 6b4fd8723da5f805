package io.mpreg.engine.consensus.log;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The terms of a log's entries, of which some may be missing.
 *
 * @param token the replica
 * @param snapshot the index of its snapshot, which is committed
 */
public record LogOutline(long token, long snapshot, List<Run> runs) {

    /** Successive entries of one term. */
    public record Run(long first, long last, int term) {}

    public static LogOutline of(ReplicaLog log) {
        return new LogOutline(log.identity().self().token(), log.snapshotIndex, runs(log.entries));
    }

    static List<Run> runs(Collection<EntryHandle> ascending) {
        Deque<Run> runs = new ArrayDeque<>();
        for (EntryHandle entry : ascending) {
            Run last = runs.peekLast();
            boolean continues =
                    last != null && last.term == entry.term && last.last == entry.index - 1;
            runs.add(
                    new Run(
                            continues ? runs.removeLast().first : entry.index,
                            entry.index,
                            entry.term));
        }
        return List.copyOf(runs);
    }

    /** Returns the term of an entry; 0 if it is missing. */
    public int termAt(long index) {
        return runs.stream()
                .filter(run -> run.first <= index && index <= run.last)
                .mapToInt(Run::term)
                .findAny()
                .orElse(0);
    }

    /**
     * Returns the terms by index of the entries that this log lacks of the latest of some others;
     * empty if they cannot be traced back to this one. Logs that agree in one entry agree in all
     * earlier ones, and the entries of one term stem from one log.
     */
    public Optional<NavigableMap<Long, Integer>> lacking(List<LogOutline> others) {
        NavigableMap<Long, Integer> lacking = new TreeMap<>();
        List<LogOutline> all = Stream.concat(Stream.of(this), others.stream()).toList();
        Run end =
                all.stream()
                        .flatMap(log -> log.runs.stream())
                        .max(Comparator.comparingInt(Run::term).thenComparingLong(Run::last))
                        .orElse(new Run(0, 0, 0));
        Set<LogOutline> agreeing = new HashSet<>();
        int term = end.term;
        for (long index = end.last; index > snapshot; index--) {
            if (term == 0) {
                return Optional.empty();
            }
            if (termAt(index) == term) {
                break;
            }
            lacking.put(index, term);
            int before = 0;
            for (LogOutline log : all) {
                if (log.termAt(index) == term) {
                    agreeing.add(log);
                }
                if (agreeing.contains(log) || log.termAt(index - 1) == term) {
                    before = Math.max(before, log.termAt(index - 1));
                }
            }
            term = before;
        }
        return Optional.of(lacking);
    }
}
