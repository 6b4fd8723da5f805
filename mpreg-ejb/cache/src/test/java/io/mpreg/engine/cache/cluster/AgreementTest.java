package io.mpreg.engine.cache.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.engine.cache.cluster.Agreement.Outcome;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Caches agree once the network heals. The properties {@code cache.seeds} and {@code cache.first}
 * set the number of seeds and the first seed.
 */
@Tag("slow")
class AgreementTest {

    private static final long SEEDS = Long.getLong("cache.seeds", 400);
    private static final long FIRST = Long.getLong("cache.first", 0);

    @Test
    void replicatedRegionsAgreeWhateverTheNetworkDid() {
        assertThat(all("replicated", Agreement::replicated).disagreements()).isEmpty();
    }

    @Test
    void noCopyIsStaleOnceEverythingHasBeenHeard() {
        assertThat(all("invalidating", Agreement::invalidating).disagreements()).isEmpty();
    }

    private static Outcome all(String what, LongFunction<Outcome> run) {
        Outcome all = Outcome.NONE;
        for (long seed = FIRST; seed < FIRST + SEEDS; seed++) {
            all = all.and(run.apply(seed));
        }
        System.out.println(what + ": " + all);
        return all;
    }
}
