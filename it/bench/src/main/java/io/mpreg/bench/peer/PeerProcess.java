package io.mpreg.bench.peer;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The process of a peer's server, which listens on a loopback port. */
public final class PeerProcess implements AutoCloseable {

    private static final Duration START_LIMIT = Duration.ofSeconds(90);

    private final Process process;

    private PeerProcess(Process process) {
        this.process = process;
    }

    static Optional<Path> onPath(String program) {
        return Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
                .map(folder -> Path.of(folder, program))
                .filter(Files::isExecutable)
                .findFirst();
    }

    /** Asks a program for its version. */
    public static String version(Path program) throws IOException {
        try (InputStream out =
                new ProcessBuilder(program.toString(), "--version").start().getInputStream()) {
            return PeerFacts.versionIn(new String(out.readAllBytes(), StandardCharsets.UTF_8));
        }
    }

    /**
     * Runs an adapter that {@link PeerLibrary} has loaded in a JVM with the heap of MPREG's server.
     * The port is its first argument.
     */
    public static PeerProcess java(Class<?> main, int port, String... arguments)
            throws IOException, InterruptedException {
        return java(List.of(), main, port, arguments);
    }

    /** Runs an adapter in a JVM with further options. */
    public static PeerProcess java(
            List<String> options, Class<?> main, int port, String... arguments)
            throws IOException, InterruptedException {
        List<String> program = new ArrayList<>(options);
        program.addAll(List.of(main.getName(), Integer.toString(port)));
        program.addAll(List.of(arguments));
        return start(
                jvm(main.getClassLoader(), program)
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                        .redirectError(ProcessBuilder.Redirect.INHERIT),
                port);
    }

    /**
     * Prepares a JVM with the heap of MPREG's server.
     *
     * @param jars a loader that {@link PeerLibrary} has made
     * @param program the main class and its arguments
     */
    static ProcessBuilder jvm(ClassLoader jars, List<String> program) {
        String classPath =
                Stream.concat(
                                Stream.of(
                                        PeerProcess.class
                                                .getProtectionDomain()
                                                .getCodeSource()
                                                .getLocation()),
                                Stream.of(((URLClassLoader) jars).getURLs()))
                        .map(url -> Path.of(URI.create(url.toString())).toString())
                        .collect(Collectors.joining(File.pathSeparator));
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of("-Xms512m", "-Xmx512m", "-Dslf4j.internal.verbosity=ERROR"));
        command.addAll(List.of("-cp", classPath));
        command.addAll(program);
        return new ProcessBuilder(command);
    }

    /** Starts a program whose output is of no interest. */
    static PeerProcess start(List<String> command, int port)
            throws IOException, InterruptedException {
        return start(
                new ProcessBuilder(command)
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD),
                port);
    }

    /** Starts a program and waits until it takes connections. */
    static PeerProcess start(ProcessBuilder builder, int port)
            throws IOException, InterruptedException {
        PeerProcess peer = new PeerProcess(builder.start());
        long end = System.nanoTime() + START_LIMIT.toNanos();
        while (!answers(port)) {
            if (!peer.process.isAlive() || System.nanoTime() - end > 0) {
                peer.close();
                File log = builder.redirectOutput().file();
                throw new IOException(
                        builder.command().get(0)
                                + " does not take connections on port "
                                + port
                                + (log != null && log.isFile() ? ", see " + log : ""));
            }
            TimeUnit.MILLISECONDS.sleep(50);
        }
        return peer;
    }

    private static boolean answers(int port) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 500);
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** Kills the server, whose data nobody reads again. */
    @Override
    public void close() throws InterruptedException {
        List<ProcessHandle> children = process.descendants().toList();
        process.destroyForcibly();
        children.forEach(ProcessHandle::destroyForcibly);
        process.waitFor();
    }
}
