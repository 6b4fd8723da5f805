package io.mpreg.it.compatibility.twin;

import io.mpreg.it.compatibility.twin.program.Trace;
import java.io.File;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/** One side of the twin runs: a {@link KitProcess} with the jars of one version. */
final class Side implements AutoCloseable {
    private static final long PATIENCE_MINUTES = 5;

    private final Path log;
    private final Process process;
    private final PrintStream requests;
    private final ObjectInputStream traces;
    private final ExecutorService reader = Executors.newSingleThreadExecutor();

    Side(String classPath, Path log) throws IOException {
        this.log = log;
        process =
                new ProcessBuilder(
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                "-ea",
                                "-Xms256m",
                                "-Xmx512m",
                                "-XX:TieredStopAtLevel=1",
                                "-XX:+UseSerialGC",
                                "-cp",
                                System.getProperty("java.class.path")
                                        + File.pathSeparator
                                        + classPath,
                                Side.class.getPackageName() + ".KitProcess")
                        .directory(log.getParent().toFile())
                        .redirectError(log.toFile())
                        .start();
        requests = new PrintStream(process.getOutputStream(), true, StandardCharsets.UTF_8);
        try {
            traces = new ObjectInputStream(process.getInputStream());
        } catch (IOException e) {
            process.destroyForcibly();
            throw new IOException("a side has not started; see " + log, e);
        }
    }

    /** Runs a program after those that were asked for before. */
    CompletableFuture<Trace> run(String program) {
        return CompletableFuture.supplyAsync(() -> exchange(program), reader);
    }

    private Trace exchange(String program) {
        CompletableFuture<Void> watchdog =
                new CompletableFuture<Void>().orTimeout(PATIENCE_MINUTES, TimeUnit.MINUTES);
        watchdog.exceptionally(
                _ -> {
                    process.destroyForcibly();
                    return null;
                });
        try {
            requests.println(program);
            return (Trace) traces.readObject();
        } catch (IOException | ClassNotFoundException e) {
            throw new IllegalStateException(
                    "the program " + program + " hangs or has ended its JVM; see " + log, e);
        } finally {
            watchdog.complete(null);
        }
    }

    @Override
    public void close() {
        reader.shutdownNow();
        process.destroyForcibly();
    }
}
