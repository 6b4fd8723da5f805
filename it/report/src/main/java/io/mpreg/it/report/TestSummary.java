package io.mpreg.it.report;

import java.io.File;
import java.nio.file.Path;
import java.time.Instant;
import java.util.stream.Stream;

/** Prints the count of the tests of all modules, and then the failed ones. */
public final class TestSummary {

    private TestSummary() {}

    /**
     * Takes the root of the clone, the instant at which the build began, and lines to print first.
     */
    public static void main(String[] args) {
        Stream.of(args).skip(2).forEach(System.out::println);
        lines(Path.of(args[0]), Instant.parse(args[1])).forEach(System.out::println);
    }

    static Stream<String> lines(Path root, Instant since) {
        TestResults all =
                modules(root.toFile())
                        .map(module -> TestResults.read(module.toPath().resolve("target"), since))
                        .reduce(TestResults.NONE, TestResults::plus);
        return Stream.concat(
                all.skips(),
                all.failed().isEmpty()
                        ? Stream.of(all.summary())
                        : Stream.of(all.summary(), all.failures()));
    }

    private static Stream<File> modules(File folder) {
        return new File(folder, "pom.xml").isFile()
                ? Stream.concat(
                        Stream.of(folder),
                        Stream.of(folder.listFiles()).sorted().flatMap(TestSummary::modules))
                : Stream.empty();
    }
}
