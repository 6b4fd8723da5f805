package io.mpreg.cli.install;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;

/** The arguments of this machine's processes. Windows shows none. */
final class Processes {
    static final boolean WINDOWS = System.getProperty("os.name", "").startsWith("Windows");

    private Processes() {}

    static boolean any(Predicate<List<String>> arguments) {
        return ProcessHandle.allProcesses().map(Processes::arguments).anyMatch(arguments);
    }

    /* On Linux, the JDK gives no arguments beyond 4 KiB. */
    private static List<String> arguments(ProcessHandle process) {
        try {
            return List.of(
                    new String(
                                    Files.readAllBytes(
                                            Path.of(
                                                    "/proc",
                                                    Long.toString(process.pid()),
                                                    "cmdline")),
                                    UTF_8)
                            .split("\0", -1));
        } catch (IOException elsewhere) {
            return process.info().arguments().map(List::of).orElse(List.of());
        }
    }
}
