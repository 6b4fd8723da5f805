package io.mpreg.it.container;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** The exit code and the two outputs of a program that has run. */
record Outcome(int exit, String out, String err) {

    /** The files that the release ships. */
    static final Path SHIPPED = Path.of("../../liberty-config/src/main").toAbsolutePath();

    /** Skips the test without a program, or fails it if the variable CI is set. */
    static void need(String program) {
        boolean found =
                Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
                        .anyMatch(folder -> new File(folder, program).canExecute());
        assumeTrue(found || System.getenv("CI") != null, program + " is missing");
        assertThat(found).as("CI needs %s on the PATH", program).isTrue();
    }

    static Outcome of(ProcessBuilder program, Path folder)
            throws IOException, InterruptedException {
        Path out = folder.resolve("out.txt");
        Path err = folder.resolve("err.txt");
        Process process = program.redirectOutput(out.toFile()).redirectError(err.toFile()).start();
        try {
            assertThat(process.waitFor(2, TimeUnit.MINUTES)).isTrue();
        } finally {
            process.destroyForcibly();
        }
        return new Outcome(process.exitValue(), Files.readString(out), Files.readString(err));
    }
}
