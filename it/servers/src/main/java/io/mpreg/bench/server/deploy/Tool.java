package io.mpreg.bench.server.deploy;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** Runs a program that prepares a server. */
public final class Tool {

    private static final Duration LIMIT = Duration.ofMinutes(5);
    private static final int SHOWN_BYTES = 8_000;

    private Tool() {}

    /**
     * Runs it to its end, with the JVM of this process.
     *
     * @param what its name in a failure
     * @param log the file for its output
     * @throws IOException with its output, if it fails
     */
    public static void run(String what, ProcessBuilder command, Path log) throws IOException {
        command.environment().put("JAVA_HOME", System.getProperty("java.home"));
        Process process = command.redirectErrorStream(true).redirectOutput(log.toFile()).start();
        try {
            process.getOutputStream().close();
            if (!process.waitFor(LIMIT.toSeconds(), TimeUnit.SECONDS)) {
                throw new IOException(
                        what + " has not ended in " + LIMIT.toSeconds() + " s, see " + log);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException(what + " was interrupted");
        } finally {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }
        if (process.exitValue() != 0) {
            try (InputStream in = Files.newInputStream(log)) {
                in.skipNBytes(Math.max(0, Files.size(log) - SHOWN_BYTES));
                throw new IOException(
                        what + " failed:\n" + new String(in.readAllBytes(), UTF_8).strip());
            }
        }
    }
}
