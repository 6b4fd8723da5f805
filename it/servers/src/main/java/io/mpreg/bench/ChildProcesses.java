package io.mpreg.bench;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The rule that no process outlives the benchmark or check that started it. */
public final class ChildProcesses {

    private static final long GRACE_MS = 2_000;
    private static final long UPDATE_MS = 500;

    /** A script that ends the processes of the last line when its input closes. */
    private static final String WATCHDOG =
            """
            trap '' INT HUP
            while read -r line; do pids=$line; done
            [ -z "$pids" ] || { kill $pids; sleep 2; kill -9 $pids; }
            """;

    private ChildProcesses() {}

    /** Ends all descendants of this JVM when it ends. A watchdog process covers SIGKILL. */
    public static void endWithThisJvm() throws IOException {
        Process watchdog =
                new ProcessBuilder("sh", "-c", WATCHDOG)
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                        .start();
        Thread updates = new Thread(() -> inform(watchdog), "child-processes");
        updates.setDaemon(true);
        updates.start();
        Runtime.getRuntime()
                .addShutdownHook(
                        new Thread(() -> end(ProcessHandle.current().descendants().toList())));
    }

    private static void inform(Process watchdog) {
        PrintStream pids =
                new PrintStream(watchdog.getOutputStream(), true, StandardCharsets.US_ASCII);
        try {
            do {
                pids.println(
                        ProcessHandle.current()
                                .descendants()
                                .filter(child -> child.pid() != watchdog.pid())
                                .map(child -> Long.toString(child.pid()))
                                .collect(Collectors.joining(" ")));
            } while (!watchdog.waitFor(UPDATE_MS, TimeUnit.MILLISECONDS));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Ends a process and its descendants. */
    public static void end(Process process) {
        end(Stream.concat(Stream.of(process.toHandle()), process.descendants()).toList());
    }

    /* SIGTERM comes first, because the script of PostgreSQL has a daemon to stop. */
    private static void end(List<ProcessHandle> processes) {
        processes.forEach(ProcessHandle::destroy);
        CompletableFuture.allOf(
                        processes.stream()
                                .map(ProcessHandle::onExit)
                                .toArray(CompletableFuture<?>[]::new))
                .completeOnTimeout(null, GRACE_MS, TimeUnit.MILLISECONDS)
                .join();
        processes.forEach(ProcessHandle::destroyForcibly);
    }
}
