package io.mpreg.it.container;

import static org.assertj.core.api.Assertions.assertThat;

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

    /** Fails the test if a program is missing. */
    static void need(String program) {
        boolean found =
                Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
                        .anyMatch(folder -> new File(folder, program).canExecute());
        assertThat(found).as("%s is on the PATH", program).isTrue();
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
