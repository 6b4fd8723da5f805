package io.mpreg.it.contract;

import java.io.File;
import java.util.stream.Stream;

/** The programs beyond the JDK that tests run. A missing program fails its tests. */
public final class Programs {
    private Programs() {}

    /** Returns the file of a program on the {@code PATH}. */
    public static String find(String program) {
        return Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
                .map(folder -> new File(folder, program))
                .filter(file -> file.isFile() && file.canExecute())
                .map(File::getPath)
                .findFirst()
                .orElseThrow(() -> missing(program));
    }

    /** Creates the failure of a test that lacks a program. */
    public static AssertionError missing(String program) {
        return new AssertionError(
                "This test needs " + program + ", which is not on the PATH. .ci/run installs it.");
    }
}
