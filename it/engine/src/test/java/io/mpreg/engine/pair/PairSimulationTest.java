package io.mpreg.engine.pair;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.engine.cluster.SeedRun;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A pair with a witness through random failures. */
@Tag("slow")
class PairSimulationTest {

    /* Without replicated queues, a seed is cheap enough for thousands. */
    @Test
    void locksAndCountersAreLinearizable() {
        assertThat(SeedRun.allOrFew("pair, locks", 6, PairSimulationTest::locks).get("takeovers"))
                .isPositive();
    }

    @Test
    void allSystemsKeepTheirPromises() {
        SeedRun.all("pair, all systems", 4, PairSimulationTest::allSystems);
    }

    static void locks(long seed, SeedRun report) {
        try (PairRun run = new PairRun(seed, "mpreg.queue.replicas", "1")) {
            play(run.withLocks(), 1, report);
        }
    }

    static void allSystems(long seed, SeedRun report) {
        try (PairRun run = new PairRun(seed)) {
            play(run.withEverything(), 2, report);
        }
    }

    private static void play(PairRun run, int besideStorm, SeedRun report) {
        List<PairFailure> failures = new ArrayList<>(List.of(PairFailure.STORM));
        run.random
                .ints(besideStorm, 0, PairFailure.values().length)
                .forEach(n -> failures.add(PairFailure.values()[n]));
        Collections.shuffle(failures, run.random);
        failures.forEach(failure -> run.suffer(failure, run.any()));
        run.check(report::count);
    }
}
