package io.mpreg.bench;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * A WAR that a workload or test makes of its own classes. Classes are given by name, because this
 * process lacks the Jakarta APIs to load them. Files are named relative to {@code WEB-INF}.
 */
public final class WebArchive {

    private final Map<String, byte[]> files = new LinkedHashMap<>();

    /** Adds a class of the class path by its binary name. */
    public WebArchive type(String name) throws IOException {
        String file = name.replace('.', '/') + ".class";
        try (InputStream in = WebArchive.class.getResourceAsStream("/" + file)) {
            files.put("classes/" + file, requireNonNull(in, name).readAllBytes());
        }
        return this;
    }

    /** Adds all classes of a package of the benchmark, without its subpackages. */
    public WebArchive typesOf(Path root, String packageName) throws IOException {
        String folder = "classes/" + packageName.replace('.', '/');
        try (DirectoryStream<Path> types =
                Files.newDirectoryStream(
                        root.resolve("it/bench/target").resolve(folder), "*.class")) {
            for (Path type : types) {
                file(folder + "/" + type.getFileName(), type);
            }
        }
        return this;
    }

    public WebArchive libraries(List<Path> jars) throws IOException {
        for (Path jar : jars) {
            file("lib/" + jar.getFileName(), jar);
        }
        return this;
    }

    public WebArchive file(String name, Path source) throws IOException {
        files.put(name, Files.readAllBytes(source));
        return this;
    }

    public WebArchive text(String name, String text) {
        files.put(name, text.getBytes(UTF_8));
        return this;
    }

    /** Writes the archive, and returns its file. */
    public Path writeTo(Path war) throws IOException {
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(war))) {
            zip.setLevel(Deflater.NO_COMPRESSION);
            for (Map.Entry<String, byte[]> file : files.entrySet()) {
                zip.putNextEntry(new ZipEntry("WEB-INF/" + file.getKey()));
                zip.write(file.getValue());
            }
        }
        return war;
    }
}
