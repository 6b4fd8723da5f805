package io.mpreg.bench.peer;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The jars of one peer, in a folder and a class loader of its own. They are fetched with Maven when
 * they are first asked for, as {@code it/bench/peers/<name>.xml} says.
 */
public final class PeerLibrary {

    private final Path pom;
    private final Path folder;

    public PeerLibrary(Path root, String name) {
        this.pom = root.resolve("it/bench/peers/" + name + ".xml");
        this.folder = root.resolve("it/bench/target/peers/" + name);
    }

    /** Returns a class loader for the peer and the JDK only; empty if the peer is unavailable. */
    public Optional<ClassLoader> load() throws IOException, InterruptedException {
        return jars().map(jars -> new URLClassLoader(jars, ClassLoader.getPlatformClassLoader()));
    }

    /**
     * Returns a class loader for the peer and an adapter package; empty if the peer is unavailable.
     */
    public Optional<ClassLoader> load(String adapters) throws IOException, InterruptedException {
        return jars().map(jars -> new AdapterLoader(jars, adapters));
    }

    /** Returns the version of a peer that has been loaded. */
    public String version() throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return PeerFacts.versionIn(
                    files.map(jar -> jar.getFileName().toString())
                            .filter(jar -> jar.startsWith(folder.getFileName() + "-"))
                            .sorted()
                            .findFirst()
                            .orElse(""));
        }
    }

    /** Returns the jars; empty if the peer is unavailable. */
    public Optional<List<Path>> files() throws IOException, InterruptedException {
        if (!Files.isDirectory(folder) && !fetch()) {
            return Optional.empty();
        }
        try (Stream<Path> files = Files.list(folder)) {
            return Optional.of(files.sorted().toList());
        }
    }

    private Optional<URL[]> jars() throws IOException, InterruptedException {
        Optional<List<Path>> files = files();
        if (files.isEmpty()) {
            return Optional.empty();
        }
        List<URL> jars = new ArrayList<>();
        for (Path jar : files.get()) {
            jars.add(jar.toUri().toURL());
        }
        return Optional.of(jars.toArray(URL[]::new));
    }

    private boolean fetch() throws IOException, InterruptedException {
        Path part = folder.resolveSibling(folder.getFileName() + ".part");
        delete(part);
        Files.createDirectories(part);
        Process maven =
                new ProcessBuilder(
                                "mvn",
                                "-q",
                                "-B",
                                "-ntp",
                                "-f",
                                pom.toString(),
                                "dependency:copy-dependencies",
                                "-DincludeScope=runtime",
                                "-DoutputDirectory=" + part)
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                        .start();
        if (maven.waitFor() != 0) {
            delete(part);
            return false;
        }
        Files.move(part, folder);
        return true;
    }

    private static void delete(Path folder) throws IOException {
        if (Files.isDirectory(folder)) {
            try (Stream<Path> files = Files.list(folder)) {
                for (Path file : files.toList()) {
                    Files.delete(file);
                }
            }
            Files.delete(folder);
        }
    }
}
