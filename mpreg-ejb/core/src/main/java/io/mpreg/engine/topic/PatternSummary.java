package io.mpreg.engine.topic;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.function.Consumer;

/**
 * A bounded set of patterns that covers a changing multiset of patterns. Up to a limit the two are
 * equal. Beyond it, the prefixes with the most branches become {@code prefix.#}, until half the
 * limit is reached again.
 *
 * <p>A pattern enters the summary before those that it replaces leave, so the summary covers all
 * patterns at every step.
 *
 * <p><b>Threads.</b> Not thread-safe.
 */
public final class PatternSummary {

    /** The heap that a generalised summary may take on another node. */
    private static final long MAX_BYTES = 512 << 10;

    /** Approximate heap of an entry in another node's catalog and router, without its text. */
    private static final int ENTRY_BYTES = 400;

    private final int limit;
    private final long maxBytes;
    private final Consumer<String> enter;
    private final Consumer<String> leave;
    private Map<String, Integer> patterns = new HashMap<>();

    /**
     * The generalised summary, with the number of patterns behind each entry; empty while exact.
     */
    private Map<String, Integer> covers = new HashMap<>();

    /** The covers that stand for all patterns with their prefix. */
    private final Set<String> collapsed = new HashSet<>();

    private long bytes;

    /** Creates an empty summary that reports the patterns that enter and leave it. */
    public PatternSummary(int limit, Consumer<String> enter, Consumer<String> leave) {
        this(limit, Math.min(MAX_BYTES, (long) limit * ENTRY_BYTES), enter, leave);
    }

    PatternSummary(int limit, long maxBytes, Consumer<String> enter, Consumer<String> leave) {
        this.limit = limit;
        this.maxBytes = maxBytes;
        this.enter = enter;
        this.leave = leave;
    }

    public void add(String pattern) {
        if (patterns.merge(pattern, 1, Integer::sum) > 1) {
            return;
        }
        if (covers.isEmpty()) {
            enter.accept(pattern);
            if (patterns.size() > limit) {
                patterns.keySet().forEach(exact -> covers.put(exact, 1));
                generalise();
            }
            return;
        }
        String cover = cover(pattern);
        if (covers.merge(cover, 1, Integer::sum) == 1) {
            enter.accept(cover);
            bytes += weight(cover);
            if (bytes > maxBytes) {
                generalise();
            }
        }
    }

    public void remove(String pattern) {
        if (!releases(patterns, pattern)) {
            return;
        }
        if (covers.isEmpty()) {
            leave.accept(pattern);
            return;
        }
        String cover = cover(pattern);
        if (releases(covers, cover)) {
            collapsed.remove(cover);
            bytes -= weight(cover);
            leave.accept(cover);
        }
        if (patterns.size() <= limit / 2) {
            // The copy gives up the table of the largest size.
            patterns = new HashMap<>(patterns);
            replace(covers.keySet(), patterns.keySet());
            covers = new HashMap<>();
            collapsed.clear();
        }
    }

    /** Decrements a count; returns whether that removed the key. */
    public static <K> boolean releases(Map<K, Integer> counts, K key) {
        return counts.containsKey(key)
                && counts.computeIfPresent(key, (same, count) -> count == 1 ? null : count - 1)
                        == null;
    }

    private String cover(String pattern) {
        String dotted = pattern + '.';
        int end = 0;
        do {
            String cover = dotted.substring(0, end) + '#';
            if (collapsed.contains(cover)) {
                return cover;
            }
            end = dotted.indexOf('.', end) + 1;
        } while (end > 0);
        return pattern;
    }

    /* Splits the root into ever longer prefixes, cheapest first, within half the budget. */
    private void generalise() {
        PriorityQueue<Branch> open =
                new PriorityQueue<>(
                        Comparator.comparingLong(Branch::cost).thenComparing(Branch::prefix));
        open.add(Branch.of("", covers.keySet()));
        long left = maxBytes / 2;
        while (!open.isEmpty()) {
            Branch next = open.remove();
            // A single branch is always followed, so that control patterns keep their first
            // segment.
            if (next.cost > left && next.children.size() > 1) {
                collapsed.add(next.prefix + '#');
                continue;
            }
            left -= next.cost;
            next.children.forEach(
                    (prefix, below) -> {
                        if (below.size() > 1) {
                            open.add(Branch.of(prefix, below));
                        }
                    });
        }
        Map<String, Integer> fewer = new HashMap<>();
        covers.forEach((pattern, count) -> fewer.merge(cover(pattern), count, Integer::sum));
        collapsed.retainAll(fewer.keySet());
        replace(covers.keySet(), fewer.keySet());
        covers = fewer;
        bytes = fewer.keySet().stream().mapToLong(PatternSummary::weight).sum();
    }

    private void replace(Set<String> before, Set<String> after) {
        after.stream().filter(pattern -> !before.contains(pattern)).forEach(enter);
        before.stream().filter(pattern -> !after.contains(pattern)).forEach(leave);
    }

    private static long weight(String pattern) {
        return ENTRY_BYTES + 3L * pattern.length();
    }

    /**
     * The patterns with a common prefix, by their next segment.
     *
     * @param cost the growth of the summary if the children replace the prefix
     */
    private record Branch(String prefix, Map<String, List<String>> children, long cost) {
        static Branch of(String prefix, Collection<String> patterns) {
            Map<String, List<String>> children = new HashMap<>();
            for (String pattern : patterns) {
                String dotted = pattern + '.';
                children.computeIfAbsent(
                                dotted.substring(0, dotted.indexOf('.', prefix.length()) + 1),
                                key -> new ArrayList<>(1))
                        .add(pattern);
            }
            long cost = -weight(prefix);
            for (Map.Entry<String, List<String>> child : children.entrySet()) {
                cost +=
                        weight(
                                child.getValue().size() == 1
                                        ? child.getValue().get(0)
                                        : child.getKey());
            }
            return new Branch(prefix, children, cost);
        }
    }
}
