package io.mpreg.bench.server.deploy;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/** The connector of Reactive Messaging, which WildFly finds only among an application's jars. */
public final class ConnectorJar {

    private static final String CONNECTOR = "io/mpreg/reactive/MpregConnector.class";

    /** A library in a WAR in an EAR. */
    private static final int MAX_DEPTH = 2;

    private ConnectorJar() {}

    /** Adds the jar to a copy of an application, unless that has the connector. */
    public static void add(Path jar, Path copy) throws IOException {
        try (InputStream in = Files.newInputStream(copy)) {
            if (hasConnector(in, 0)) {
                return;
            }
        }
        try (FileSystem zip = FileSystems.newFileSystem(copy)) {
            Path libraries = zip.getPath(copy.toString().endsWith(".ear") ? "lib" : "WEB-INF/lib");
            Files.copy(jar, Files.createDirectories(libraries).resolve("mpreg-reactive.jar"));
        }
    }

    private static boolean hasConnector(InputStream archive, int depth) throws IOException {
        ZipInputStream zip = new ZipInputStream(archive, ISO_8859_1);
        for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
            String name = entry.getName();
            if (name.endsWith(CONNECTOR)
                    || (depth < MAX_DEPTH
                            && name.matches("(?s).*\\.[jw]ar")
                            && hasConnector(zip, depth + 1))) {
                return true;
            }
        }
        return false;
    }
}
