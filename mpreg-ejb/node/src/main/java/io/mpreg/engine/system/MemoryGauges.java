package io.mpreg.engine.system;

import io.mpreg.engine.memory.MemoryBudget;
import io.mpreg.engine.monitor.NodeMonitor;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/** The metrics of the memory budget, and its shortage in the health report. */
final class MemoryGauges {

    private static final int SHOWN = 3;

    private MemoryGauges() {}

    static void register(NodeMonitor monitor, MemoryBudget memory) {
        monitor.gauge("memory.limit", memory::limit);
        monitor.gauge("memory.used", memory::used);
        monitor.gauge("memory.refused", memory::refused);
        memory.onAccount(
                name ->
                        monitor.gauge(
                                "memory.used." + name.replace(' ', '.'), () -> memory.used(name)));
        // Reclaiming lowers the usage at once, so the current usage alone hides a shortage.
        BooleanSupplier wasShort = monitor.roseRecently(memory::shortages);
        monitor.shortage(() -> shortage(memory, wasShort.getAsBoolean()));
    }

    private static Optional<String> shortage(MemoryBudget memory, boolean wasShort) {
        boolean isShort = memory.isShort();
        if (!isShort && !wasShort) {
            return Optional.empty();
        }
        String users =
                memory.usedByAccount().entrySet().stream()
                        .filter(account -> account.getValue() > 0)
                        .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
                        .limit(SHOWN)
                        .map(account -> account.getKey() + " " + account.getValue())
                        .collect(Collectors.joining(", "));
        return Optional.of(
                (isShort ? "memory: " : "memory: ran short recently; now ")
                        + memory.used()
                        + " of "
                        + memory.limit()
                        + " bytes are used (mpreg.node.memory)"
                        + (users.isEmpty() ? "" : ", most by " + users));
    }
}
