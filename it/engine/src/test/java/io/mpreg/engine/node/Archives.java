package io.mpreg.engine.node;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;

/** The archived data folders of releases. */
public final class Archives {

    /** A file without its trailing zeros, which are nearly all bytes of an archived journal. */
    private record SparseFile(String name, byte[] head, int length) {}

    private static final Map<String, List<SparseFile>> READ = new ConcurrentHashMap<>();

    private Archives() {}

    /** Packs the files below a folder into an archive, which must not exist. */
    public static void pack(Path data, Path archive) throws IOException {
        try (Stream<Path> files = Files.walk(data);
                ZipOutputStream zip =
                        new ZipOutputStream(
                                Files.newOutputStream(archive, StandardOpenOption.CREATE_NEW))) {
            for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
                zip.putNextEntry(new ZipEntry(data.relativize(file).toString().replace('\\', '/')));
                Files.copy(file, zip);
            }
        }
    }

    /** Unpacks some top-level folders of a resource, such as those of some nodes. */
    public static void unpack(String archive, List<String> folders, Path data) throws IOException {
        for (SparseFile file : READ.computeIfAbsent(archive, Archives::read)) {
            if (folders.contains(file.name().split("/", -1)[0])) {
                Path path = data.resolve(file.name());
                Files.createDirectories(path.getParent());
                try (RandomAccessFile out =
                        new RandomAccessFile(Files.createFile(path).toFile(), "rw")) {
                    out.write(file.head());
                    out.setLength(file.length());
                }
            }
        }
    }

    private static List<SparseFile> read(String archive) {
        List<SparseFile> files = new ArrayList<>();
        try (ZipInputStream zip = new ZipInputStream(Archives.class.getResourceAsStream(archive))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                if (!entry.isDirectory()) {
                    byte[] bytes = zip.readAllBytes();
                    int used = bytes.length;
                    while (used > 0 && bytes[used - 1] == 0) {
                        used--;
                    }
                    files.add(
                            new SparseFile(
                                    entry.getName(), Arrays.copyOf(bytes, used), bytes.length));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return files;
    }
}
