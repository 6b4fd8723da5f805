package io.mpreg.bench.database;

import io.mpreg.bench.server.deploy.Tool;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;

/** The library that adds 2 ms to each force of a process. It needs Linux and a C compiler. */
final class SlowDisk implements Closeable {
    private final Path library;

    /** Compiles it to a place that PostgreSQL's user can read too. */
    SlowDisk(Path root, Path log) throws IOException {
        library = Files.createTempFile("slow-disk", ".so");
        String source = root.resolve("it/bench/src/main/c/slow-disk.c").toString();
        try {
            Tool.run(
                    "cc",
                    new ProcessBuilder("cc", "-shared", "-fPIC", "-o", library.toString(), source),
                    log);
            Files.setPosixFilePermissions(library, PosixFilePermissions.fromString("rwxr-xr-x"));
        } catch (IOException e) {
            close();
            throw new IOException("the slow disk needs Linux and a C compiler", e);
        }
    }

    Map<String, String> environment() {
        return Map.of("LD_PRELOAD", library.toString());
    }

    @Override
    public void close() throws IOException {
        Files.deleteIfExists(library);
    }
}
