package io.mpreg.jmx;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/** The search of an application's archive or folder for MPREG's API. */
final class ApiUse {

    private static final String PACKAGE = "io/mpreg/api/";

    /** A class has its names at its start, so the rest of a huge file is not searched. */
    private static final int SEARCHED_BYTES = 1 << 20;

    /** A library in a WAR in an EAR. */
    private static final int MAX_DEPTH = 3;

    private interface Test {
        boolean accepts(String name, InputStream content) throws IOException;
    }

    private final boolean inLibraries;
    private final Test test;

    private ApiUse(boolean inLibraries, Test test) {
        this.inLibraries = inLibraries;
        this.test = test;
    }

    /** Returns whether the application's own classes use the API, and it does not bundle that. */
    static boolean lacksApi(Path application) throws IOException {
        return new ApiUse(false, ApiUse::uses).finds(application)
                && !new ApiUse(
                                true,
                                (name, content) -> name.endsWith(PACKAGE + "MpregClient.class"))
                        .finds(application);
    }

    private static boolean uses(String name, InputStream content) throws IOException {
        return name.endsWith(".class")
                && new String(content.readNBytes(SEARCHED_BYTES), StandardCharsets.ISO_8859_1)
                        .contains(PACKAGE);
    }

    private boolean finds(Path application) throws IOException {
        try (Stream<Path> all = Files.walk(application)) {
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                String name =
                        Path.of(String.valueOf(application.getFileName()))
                                .resolve(application.relativize(file))
                                .toString();
                try (InputStream content = Files.newInputStream(file)) {
                    if (finds(name.replace('\\', '/'), content, 0)) {
                        return true;
                    }
                }
            }
        }
        return false;
    }

    private boolean finds(String name, InputStream content, int depth) throws IOException {
        if (depth == MAX_DEPTH || !name.matches("(?is).*\\.[ejw]ar")) {
            return test.accepts(name, content);
        }
        if (!inLibraries && name.matches("(?s)(.*/)?lib/[^/]*")) {
            return false;
        }
        // Closing the archive must leave the one around it open.
        try (ZipInputStream archive =
                new ZipInputStream(
                        new FilterInputStream(content) {
                            @Override
                            public void close() {}
                        },
                        StandardCharsets.ISO_8859_1)) {
            for (ZipEntry entry = archive.getNextEntry();
                    entry != null;
                    entry = archive.getNextEntry()) {
                if (finds(entry.getName(), archive, depth + 1)) {
                    return true;
                }
            }
        }
        return false;
    }
}
