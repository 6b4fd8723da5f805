package io.mpreg.faults.tier;

import io.mpreg.bench.ChildProcesses;
import io.mpreg.bench.Options;
import io.mpreg.bench.report.Lines;
import io.mpreg.bench.server.QuickStart;
import io.mpreg.bench.server.StartMode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;

/** The base of the tests that {@code it/faults/run} runs, with the values that it passes. */
@Tag("faults")
@Timeout(value = 40, unit = TimeUnit.MINUTES)
public abstract class FaultTier {
    protected static final Path ROOT = Path.of("../..").toAbsolutePath().normalize();

    @BeforeAll
    static void prepareServers() throws IOException, InterruptedException {
        ChildProcesses.endWithThisJvm();
        QuickStart.enable(ROOT, StartMode.BRIEF);
    }

    protected static int seed() {
        return Integer.parseInt(property("faults.seed"));
    }

    /** Returns the version of the last release. */
    protected static String lastRelease() {
        return property("faults.release");
    }

    protected static Path lastReleaseEar() {
        return Path.of(property("faults.release.ear"));
    }

    private static String property(String key) {
        return Objects.requireNonNull(
                System.getProperty(key), key + " is not set; start this test with it/faults/run");
    }

    /**
     * Returns the options of a command line with the seed, and with settings as {@code key=value}.
     */
    protected static Options options(Set<String> flags, String... settings) {
        Stream<String> pairs =
                Stream.concat(Stream.of("seed=" + seed()), Stream.of(settings))
                        .flatMap(setting -> Stream.of("--set", setting));
        return Options.parse(Stream.concat(flags.stream(), pairs).toList(), Set.of(), flags);
    }

    protected static Lines lines(String check) {
        return new Lines(System.out, System.out, check);
    }
}
