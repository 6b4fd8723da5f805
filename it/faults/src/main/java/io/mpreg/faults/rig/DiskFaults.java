package io.mpreg.faults.rig;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Damages the replicated stores in a node's data folder, or puts old copies in their place. */
final class DiskFaults {
    private static final List<String> STORES = List.of("replicas", "registry");
    private static final String COPY = ".copy";

    /** A place in the first record of a journal's file, and of a stream's. */
    private static final int IN_JOURNAL = 4096 + 12;

    private static final int IN_STREAM = 80;

    /** The damaged files, each with its first bytes as the damage has left them. */
    private final Map<Path, byte[]> damaged = new HashMap<>();

    private int turn;

    /**
     * Damages the replicas' journal, the registry and a stream in turn, by a flipped bit and by a
     * cut in turn.
     */
    void damage(Path data) throws IOException {
        int store = turn % 3;
        boolean flips = turn++ % 2 == 0;
        Optional<Path> stream =
                store == 2 ? oldest(data.resolve("replicas"), ".stream") : Optional.empty();
        Path file =
                stream.or(() -> oldest(data.resolve(STORES.get(store % 2)), ".journal"))
                        .or(() -> oldest(data.resolve("registry"), ".journal"))
                        .orElseThrow();
        int at = stream.isPresent() ? IN_STREAM : IN_JOURNAL;
        try (RandomAccessFile open = new RandomAccessFile(file.toFile(), "rw")) {
            open.seek(at);
            int value = open.read();
            open.seek(at);
            open.write(value ^ 1);
            if (!flips) {
                open.setLength(at + 1L);
            }
        }
        damaged.put(file, start(file, at + 1));
    }

    /** Returns a file that is still in use with its damage. */
    Optional<String> unhealed() {
        damaged.entrySet()
                .removeIf(
                        one ->
                                !Arrays.equals(
                                        one.getValue(),
                                        start(one.getKey(), one.getValue().length)));
        return damaged.keySet().stream().findAny().map(file -> file + " is still damaged");
    }

    private static byte[] start(Path file, int bytes) {
        try (InputStream in = Files.newInputStream(file)) {
            return in.readNBytes(bytes);
        } catch (IOException gone) {
            return new byte[0];
        }
    }

    private static Optional<Path> oldest(Path folder, String suffix) {
        return files(folder.toFile())
                .filter(file -> file.getName().endsWith(suffix) && file.length() > IN_JOURNAL)
                .min(Comparator.comparing(File::getName))
                .map(File::toPath);
    }

    /* Files.walk fails when the node deletes a file meanwhile. */
    private static Stream<File> files(File from) {
        File[] inside = from.listFiles();
        return inside == null
                ? Stream.of(from).filter(File::isFile)
                : Stream.of(inside).flatMap(DiskFaults::files);
    }

    /** Copies the stores of a paused node. */
    static void copy(Path data) throws IOException {
        for (String store : STORES) {
            for (File file : files(data.resolve(store).toFile()).toList()) {
                Path copy =
                        data.resolve(store + COPY)
                                .resolve(data.resolve(store).relativize(file.toPath()));
                Files.createDirectories(copy.getParent());
                Files.copy(file.toPath(), copy);
            }
        }
    }

    /** Replaces the stores of a killed node with those copies. */
    static void restore(Path data) throws IOException {
        for (String store : STORES) {
            if (Files.exists(data.resolve(store + COPY))) {
                try (Stream<Path> all = Files.walk(data.resolve(store))) {
                    for (Path path : all.sorted(Comparator.reverseOrder()).toList()) {
                        Files.delete(path);
                    }
                }
                Files.move(data.resolve(store + COPY), data.resolve(store));
            }
        }
    }
}
