package io.mpreg.bench.footprint;

import io.mpreg.bench.report.Lines;
import io.mpreg.bench.server.Diagnostics;
import java.io.IOException;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;

/** The growth of a server's live heap from one measurement to the next. */
final class HeapGrowth {

    private final Diagnostics server;
    private final Lines lines;
    private final int classes;
    private Map<String, Long> last;

    /**
     * Takes the first measurement.
     *
     * @param classes the number of classes that each later measurement lists
     */
    HeapGrowth(Diagnostics server, Lines lines, int classes)
            throws IOException, InterruptedException {
        this.server = server;
        this.lines = lines;
        this.classes = classes;
        this.last = server.liveHeapByClass();
    }

    /** Returns the bytes for each of the items that were added since the last measurement. */
    double per(String item, int count) throws IOException, InterruptedException {
        Map<String, Long> now = server.liveHeapByClass();
        Map<String, Long> growth = new HashMap<>(now);
        last.forEach((name, bytes) -> growth.merge(name, -bytes, Long::sum));
        last = now;
        growth.entrySet().stream()
                .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
                .limit(classes)
                .map(
                        one ->
                                String.format(
                                        Locale.ROOT,
                                        "%s: %6d bytes of %s",
                                        item,
                                        one.getValue() / count,
                                        one.getKey()))
                .forEach(lines::progress);
        return growth.values().stream().mapToLong(Long::longValue).sum() / (double) count;
    }
}
