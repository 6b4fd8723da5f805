package io.mpreg.api.cdi.outbox;

import io.mpreg.wire.monitor.OutboxSearch;
import io.mpreg.wire.monitor.OutboxSearch.Wait;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The rows that the waits of one {@link OutboxSearch} await, collected in one pass over the table.
 * Each wait is filed under one of its segments, so that a row meets only a few of them.
 *
 * <p><b>Threads.</b> Not thread-safe.
 */
final class AwaitedRows {

    /** The segment under which a pattern of only wildcards is filed. Every row has it. */
    private static final String ANY = "";

    private final OutboxSearch search;
    private final Map<String, List<String>> bySegment = new HashMap<>();

    /** The age of the oldest row for each awaited workflow and pattern. */
    private final Map<String, Long> oldest = new HashMap<>();

    AwaitedRows(OutboxSearch search) {
        this.search = search;
        search.waits().stream().map(Wait::awaited).distinct().forEach(this::file);
    }

    private void file(String awaited) {
        String rarest =
                Stream.of(segments(awaited))
                        .filter(segment -> !segment.equals("*") && !segment.equals("#"))
                        .min(Comparator.comparingInt(segment -> filedUnder(segment).size()))
                        .orElse(ANY);
        bySegment.computeIfAbsent(rarest, any -> new ArrayList<>()).add(awaited);
    }

    /* A workflow is one segment. */
    private static String[] segments(String destination) {
        return destination.startsWith(OutboxSearch.PUBLISH)
                ? destination.substring(OutboxSearch.PUBLISH.length()).split("\\.", -1)
                : new String[] {destination};
    }

    private List<String> filedUnder(String segment) {
        return bySegment.getOrDefault(segment, List.of());
    }

    void add(String destination, long ageMs) {
        if (OutboxSearch.isPartial(destination)) {
            bySegment.values().forEach(filed -> match(filed, destination, ageMs));
            return;
        }
        match(filedUnder(ANY), destination, ageMs);
        for (String segment : segments(destination)) {
            match(filedUnder(segment), destination, ageMs);
        }
    }

    private void match(List<String> candidates, String destination, long ageMs) {
        for (String awaited : candidates) {
            if (OutboxSearch.matches(awaited, destination)) {
                oldest.merge(awaited, ageMs, Math::max);
            }
        }
    }

    OutboxSearch.Result result() {
        List<Wait> waits = search.waits();
        return new OutboxSearch.Result(
                search.id(),
                IntStream.range(0, waits.size())
                        .filter(i -> isHeld(waits.get(i)))
                        .boxed()
                        .toList());
    }

    private boolean isHeld(Wait wait) {
        return oldest.getOrDefault(wait.awaited(), Long.MIN_VALUE) >= wait.ageMs();
    }
}
