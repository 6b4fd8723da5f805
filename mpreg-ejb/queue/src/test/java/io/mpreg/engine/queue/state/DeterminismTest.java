package io.mpreg.engine.queue.state;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import io.mpreg.engine.queue.spi.QueueEngineSettings;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Replicas of a queue that get the same inputs must produce the same outputs. */
class DeterminismTest {

    private static final int SEEDS = Integer.getInteger("mpreg.queue.seeds", 100);

    /* Identity hashes differ between the two runs, and the salt changes the hashes of names and keys. */
    @Test
    @Tag("slow")
    void theSameCommandsGiveTheSameEffectsWhateverTheHashes() {
        for (int seed = 0; seed < SEEDS; seed++) {
            List<String> first = new RandomHistory(seed, 7, "#").run();
            assertThat(new RandomHistory(seed, 7, "#salt#").run())
                    .as("seed %d", seed)
                    .isEqualTo(first);
        }
    }

    @Test
    void theJitterFollowsFromTheSeed() {
        assertThat(LongStream.range(0, 10))
                .anyMatch(
                        history ->
                                !new RandomHistory(history, 7, "#")
                                        .run()
                                        .equals(new RandomHistory(history, 8, "#").run()));
    }

    @Test
    void pausesSpreadOverAFifthOfTheBackoff() {
        RedeliveryPolicy policy =
                new RedeliveryPolicy(QueueEngineSettings.defaults().queue(), Duration.ofMinutes(1));
        assertThat(LongStream.range(0, 50).map(delivery -> policy.pause(1, delivery)))
                .allMatch(pause -> pause >= 1000 && pause < 1200)
                .doesNotHaveDuplicates();
    }

    @Test
    @Tag("slow")
    void theMachineHasNoClockAndNoRandomNumbers() {
        noClasses()
                .that()
                .haveNameNotMatching(".*(Test|RandomHistory|QueueValidator).*")
                .should()
                .dependOnClassesThat()
                .haveNameMatching(
                        ".*(Clock|Random|Platform|Timers|UlidSource|Instant|lang.Thread).*")
                .orShould()
                .callMethod(Math.class, "random")
                .orShould()
                .callMethod(System.class, "nanoTime")
                .orShould()
                .callMethod(System.class, "currentTimeMillis")
                .orShould()
                .callMethod(System.class, "identityHashCode", Object.class)
                .check(new ClassFileImporter().importPackagesOf(QueueState.class));
    }
}
