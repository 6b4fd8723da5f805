package io.mpreg.cli.jms.archive;

import io.mpreg.cli.terminal.CommandFailure;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import org.jspecify.annotations.Nullable;

/** An open archive. It and all archives in it share one limit on what is unpacked. */
final class Zip implements AutoCloseable {
    private static final int MAX_FILE = 16 << 20;
    private static final long MAX_UNPACKED = 2L << 30;
    private static final int MAX_ENTRIES = 500_000;

    private static final class Used {
        long bytes;
        long entries;
    }

    private final ZipFile file;
    private final String label;
    private final String prefix;
    private final Used used;

    private Zip(Path source, int mode, String label, String prefix, Used used) throws IOException {
        try {
            this.file = new ZipFile(source.toFile(), mode);
        } catch (ZipException e) {
            throw damaged(label, e.getMessage());
        }
        this.label = label;
        this.prefix = prefix;
        this.used = used;
        used.entries += file.size();
        if (used.entries > MAX_ENTRIES) {
            file.close();
            throw tooLarge(label, "an application may have " + MAX_ENTRIES + " files");
        }
    }

    static Zip open(Path file) throws IOException {
        return new Zip(file, ZipFile.OPEN_READ, file.toString(), "", new Used());
    }

    /** Opens an archive in this one. */
    Zip nested(String name) throws IOException {
        Path copy = Files.createTempFile("mpreg-jms", ".zip");
        try {
            try (OutputStream out = Files.newOutputStream(copy)) {
                unpack(name, out, MAX_UNPACKED);
            }
            return new Zip(
                    copy,
                    ZipFile.OPEN_READ | ZipFile.OPEN_DELETE,
                    label(name),
                    prefix + name + "/",
                    used);
        } finally {
            Files.deleteIfExists(copy);
        }
    }

    /** Returns the names of the files, sorted. */
    List<String> names() {
        return file.stream()
                .filter(entry -> !entry.isDirectory())
                .map(ZipEntry::getName)
                .distinct()
                .sorted()
                .toList();
    }

    boolean has(String name) {
        ZipEntry entry = file.getEntry(name);
        return entry != null && !entry.isDirectory();
    }

    /** Returns the path of a file from the root of the application, through all archives. */
    String path(String name) {
        return prefix + name;
    }

    /** Returns the name of a file for a message. */
    String label(String name) {
        return label + "/" + name;
    }

    byte[] read(String name) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        unpack(name, bytes, MAX_FILE);
        return bytes.toByteArray();
    }

    /** Writes a copy in which the files with the given paths are replaced or added. */
    void copy(List<Descriptor> changes, OutputStream target) throws IOException {
        Map<String, Descriptor> own = new LinkedHashMap<>();
        changes.stream()
                .filter(change -> change.archive().equals(prefix))
                .forEach(change -> own.put(change.name(), change));
        ZipOutputStream out = new ZipOutputStream(target);
        for (String name : file.stream().map(ZipEntry::getName).distinct().toList()) {
            if (own.containsKey(name)) {
                continue;
            }
            ZipEntry entry = new ZipEntry(name);
            entry.setTime(file.getEntry(name).getTime());
            out.putNextEntry(entry);
            if (changes.stream()
                    .anyMatch(change -> change.archive().startsWith(path(name) + "/"))) {
                try (Zip inner = nested(name)) {
                    inner.copy(changes, out);
                }
            } else {
                unpack(name, out, MAX_UNPACKED);
            }
        }
        for (Descriptor change : own.values()) {
            out.putNextEntry(new ZipEntry(change.name()));
            out.write(change.bytes());
        }
        out.finish();
    }

    /* The sizes that an archive states are not trusted. */
    private void unpack(String name, OutputStream out, long limit) throws IOException {
        ZipEntry entry = file.getEntry(name);
        CRC32 sum = new CRC32();
        byte[] buffer = new byte[8192];
        long size = 0;
        try (InputStream in = file.getInputStream(entry)) {
            for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
                size += count;
                used.bytes += count;
                if (used.bytes > MAX_UNPACKED) {
                    throw tooLarge(label(name), "an application may unpack to 2 GiB");
                }
                if (size > limit) {
                    throw tooLarge(label(name), "a class or descriptor may have 16 MiB");
                }
                sum.update(buffer, 0, count);
                out.write(buffer, 0, count);
            }
        } catch (ZipException | EOFException e) {
            throw damaged(label(name), e.getMessage());
        }
        if (sum.getValue() != entry.getCrc()) {
            throw damaged(label(name), "wrong checksum");
        }
    }

    private static CommandFailure damaged(String label, @Nullable String cause) {
        return CommandFailure.wrongUse(
                "%s is damaged or no archive (%s); build or copy the application again"
                        .formatted(label, cause));
    }

    private static CommandFailure tooLarge(String label, String limit) {
        return CommandFailure.wrongUse(
                "%s is too large: %s; give a build without that file".formatted(label, limit));
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
