package io.mpreg.cli.install;

import io.mpreg.cli.jms.archive.Descriptor;
import io.mpreg.cli.terminal.CommandFailure;
import io.mpreg.cli.terminal.Row;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import java.util.zip.CRC32;

/**
 * The changes to a server's files. All new content is written beside its place first, so that a
 * full disk or a refusal changes nothing.
 */
final class Plan {
    private final Map<Path, byte[]> writes = new LinkedHashMap<>();
    private final Map<Path, Path> originals = new HashMap<>();
    private final List<Path> removals = new ArrayList<>();
    private final List<Path> emptied = new ArrayList<>();
    private final List<Row> steps = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();

    /** Writes a file, and returns false instead if it has that content. */
    boolean write(Path file, byte[] content, String purpose) throws IOException {
        boolean differs =
                !Files.isRegularFile(file) || !Arrays.equals(Files.readAllBytes(file), content);
        if (differs) {
            replace(file, content, purpose);
        }
        return differs;
    }

    /** Works like {@link #write}, but refuses content that does not parse. */
    boolean writeXml(Path file, byte[] content, String purpose) throws IOException {
        return write(file, Descriptor.checked(file.toString(), content), purpose);
    }

    /** Copies a file with its rights, since it may hold passwords. */
    void copy(Path from, Path to, String purpose) throws IOException {
        originals.put(to, from);
        write(to, Files.readAllBytes(from), purpose);
    }

    private void replace(Path file, byte[] content, String purpose) throws IOException {
        boolean exists = Files.exists(file);
        if (Files.isDirectory(file)) {
            throw CommandFailure.wrongUse(file + " is a folder; remove it");
        }
        // A link stays a link.
        Path target = exists ? file.toRealPath() : file;
        add(exists ? "change" : "add", target, purpose);
        writes.put(target, content);
    }

    /** Removes a file or a whole folder, if it exists. */
    void remove(Path path, String purpose) throws IOException {
        if (Files.exists(path)) {
            add("remove", path, purpose);
            removals.add(path);
        }
    }

    void removeIfEmpty(Path folder) {
        emptied.add(folder);
    }

    private void add(String action, Path path, String purpose) throws IOException {
        for (Path needed : List.of(existing(path), existing(folderOf(path)))) {
            PosixFileAttributeView view =
                    Files.getFileAttributeView(needed, PosixFileAttributeView.class);
            if (!Files.isWritable(needed)
                    || (view != null
                            && !PosixFilePermissions.toString(view.readAttributes().permissions())
                                    .contains("w"))) {
                throw CommandFailure.wrongUse(
                        needed
                                + " is read-only; run this as the server's user, or allow it to write there");
            }
        }
        steps.add(Row.of("action", action, "file", path.toString(), "purpose", purpose));
    }

    static Path folderOf(Path path) {
        return Objects.requireNonNullElse(path.getParent(), path);
    }

    private static Path existing(Path path) {
        return Files.exists(path) ? path : existing(folderOf(path));
    }

    void note(String text) {
        notes.add(text);
    }

    void warn(String text) {
        warnings.add(text);
    }

    List<String> warnings() {
        return warnings;
    }

    List<Row> steps() {
        return steps;
    }

    List<String> notes() {
        return notes;
    }

    void apply() throws IOException {
        Map<Path, Path> drafts = new LinkedHashMap<>();
        try {
            for (Map.Entry<Path, byte[]> write : writes.entrySet()) {
                Path folder = existing(folderOf(write.getKey()));
                Path draft = folder.resolve(".mpreg-" + drafts.size() + ".part");
                drafts.put(write.getKey(), draft);
                Files.write(draft, new byte[0]);
                adopt(draft, originals.getOrDefault(write.getKey(), existing(write.getKey())));
                Files.write(
                        draft, write.getValue(), StandardOpenOption.WRITE, StandardOpenOption.SYNC);
            }
            for (Map.Entry<Path, Path> draft : drafts.entrySet()) {
                createFolder(folderOf(draft.getKey()));
                Files.move(draft.getValue(), draft.getKey(), StandardCopyOption.ATOMIC_MOVE);
            }
        } finally {
            for (Path draft : drafts.values()) {
                Files.deleteIfExists(draft);
            }
        }
        for (Path path : removals) {
            delete(path);
        }
        for (Path folder : emptied) {
            if (Files.isDirectory(folder, LinkOption.NOFOLLOW_LINKS)
                    && list(folder, ".*").isEmpty()) {
                Files.delete(folder);
            }
        }
    }

    private static void createFolder(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            createFolder(folderOf(folder));
            adopt(Files.createDirectory(folder), folderOf(folder));
        }
    }

    /**
     * Gives a new file the rights of the one that it replaces, or of its folder, so that the server
     * can read what root has installed.
     */
    private static void adopt(Path made, Path model) throws IOException {
        PosixFileAttributeView view =
                Files.getFileAttributeView(made, PosixFileAttributeView.class);
        if (view == null) {
            return;
        }
        PosixFileAttributes given = Files.readAttributes(model, PosixFileAttributes.class);
        String rights = PosixFilePermissions.toString(given.permissions());
        view.setPermissions(
                PosixFilePermissions.fromString(
                        Files.isDirectory(made) ? rights : rights.replace('x', '-')));
        try {
            view.setGroup(given.group());
            view.setOwner(given.owner());
        } catch (FileSystemException notRoot) {
            // Another user may write here through the group.
        }
    }

    /** Returns the entries of a folder whose names match, sorted; none if it does not exist. */
    static List<Path> list(Path folder, String names) throws IOException {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> all = Files.list(folder)) {
            return all.filter(path -> String.valueOf(path.getFileName()).matches(names))
                    .sorted()
                    .toList();
        }
    }

    static void delete(Path path) throws IOException {
        if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
            for (Path entry : list(path, ".*")) {
                delete(entry);
            }
        }
        Files.deleteIfExists(path);
    }

    /** Returns a checksum by which a later run sees that somebody has edited a file. */
    static String checksum(byte[] content) {
        CRC32 sum = new CRC32();
        sum.update(content);
        return Long.toHexString(sum.getValue());
    }
}
