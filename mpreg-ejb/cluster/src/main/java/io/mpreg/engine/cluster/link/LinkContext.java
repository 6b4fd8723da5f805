package io.mpreg.engine.cluster.link;

import io.mpreg.engine.cluster.spi.Group;
import io.mpreg.engine.memory.MemoryAccount;
import io.mpreg.engine.memory.MemoryBudget;
import io.mpreg.engine.time.HybridClock;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.LongAdder;

/** The services and counters that all links of a node share. */
final class LinkContext {
    final Group group;
    final Executor workers;
    final HybridClock clock;
    final MemoryBudget budget;
    final MemoryAccount memory;
    final long laneBytes;
    private final Map<LinkCounter, LongAdder> counters = new EnumMap<>(LinkCounter.class);

    LinkContext(
            Group group, Executor workers, HybridClock clock, MemoryBudget budget, long laneBytes) {
        this.group = group;
        this.workers = workers;
        this.clock = clock;
        this.budget = budget;
        this.memory = budget.account("cluster links");
        this.laneBytes = laneBytes;
        for (LinkCounter counter : LinkCounter.values()) {
            counters.put(counter, new LongAdder());
        }
    }

    LongAdder counter(LinkCounter counter) {
        return Objects.requireNonNull(counters.get(counter));
    }
}
