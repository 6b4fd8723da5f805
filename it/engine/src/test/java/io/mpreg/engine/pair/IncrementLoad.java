package io.mpreg.engine.pair;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.MpregTimeoutException;
import io.mpreg.api.MpregUnavailableException;
import io.mpreg.api.cache.RegionSpec;
import io.mpreg.engine.cluster.spi.VoteStatus;
import io.mpreg.engine.node.AuditedLoad;
import io.mpreg.engine.node.SimulatedNodes;
import io.mpreg.history.AuditResult;
import io.mpreg.history.CounterAudit;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.ObjLongConsumer;

/**
 * Atomic increments in the cache of a pair. The cache is in memory, so a history ends with its last
 * complete copy, and the next has new keys.
 */
final class IncrementLoad implements AuditedLoad {

    private final SimulatedNodes lab;
    private final Random random;
    private final Map<String, CounterAudit> counters = new TreeMap<>();
    private int history;
    private long servedAt;

    IncrementLoad(SimulatedNodes lab, Random random) {
        this.lab = lab;
        this.random = random;
        if (random.nextBoolean()) {
            lab.application("a")
                    .cache("r")
                    .configure(RegionSpec.defaults().mode(RegionSpec.Mode.REPLICATED));
        }
    }

    /* An increment blocks, for seconds without a majority, so most steps leave the time to the other loads. */
    @Override
    public void step(List<String> awake) {
        awake.stream()
                .filter(
                        id ->
                                random.nextInt(
                                                lab.node(id)
                                                                .registry()
                                                                .orElseThrow()
                                                                .status()
                                                                .current()
                                                        ? 4
                                                        : 40)
                                        == 0)
                .forEach(this::increment);
    }

    private void increment(String id) {
        String key = history + "." + (random.nextBoolean() ? 0 : random.nextInt(8));
        long began = lab.network().time().nanos();
        var call = counters.computeIfAbsent(key, any -> new CounterAudit()).adding(1);
        try {
            call.returned(lab.application(id).cache("r").increment(key, 1));
            servedAt = began;
        } catch (MpregUnavailableException refused) {
            call.refused();
        } catch (MpregTimeoutException unknown) {
            // A call without an end counts as uncertain.
        }
    }

    @Override
    public boolean hasServedSince(long nanos) {
        return servedAt > nanos;
    }

    @Override
    public void ending(String id) {
        String partner = PairRun.partnerOf(id);
        long turn = lab.vote(id).of(id).map(VoteStatus.Node::turn).orElse(0L);
        if (!lab.running().contains(partner)
                || lab.vote(partner)
                        .of(partner)
                        .filter(one -> one.canTakeOver() && one.turn() >= turn)
                        .isEmpty()) {
            history++;
        }
    }

    @Override
    public void check(ObjLongConsumer<String> totals) {
        counters.forEach(
                (key, audit) -> {
                    AuditResult result = audit.check();
                    assertThat(result.violations()).as("cache entry " + key).isEmpty();
                    totals.accept("cache increments", result.succeeded());
                });
    }
}
