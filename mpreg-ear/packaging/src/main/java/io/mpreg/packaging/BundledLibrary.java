package io.mpreg.packaging;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A library that an archive contains.
 *
 * @param location its jar, or the folder into which its scripts were unpacked
 */
record BundledLibrary(String name, String version, Path location) {

    private static final Pattern VERSION = Pattern.compile("\\d+\\..*");
    private static final Pattern LEGAL =
            Pattern.compile("(?i)(licen[cs]e|notice|copying)[\\w-]*(\\.txt|\\.md)?");

    /**
     * Returns the library of a file below {@code NAME/VERSION}, the layout of Maven and WebJars.
     */
    static BundledLibrary of(Path file) {
        for (int i = file.getNameCount() - 2; i > 0; i--) {
            String version = file.getName(i).toString();
            if (VERSION.matcher(version).matches()) {
                Path folder = file.resolve("../".repeat(file.getNameCount() - 1 - i)).normalize();
                return new BundledLibrary(
                        file.getName(i - 1).toString(),
                        version,
                        file.toString().endsWith(".jar") ? file : folder);
            }
        }
        throw new IllegalArgumentException("the library of " + file + " is unknown");
    }

    /** Returns the licences and notices that the library itself carries. */
    List<String> legalTexts() throws IOException {
        if (Files.isDirectory(location)) {
            return legalTexts(location);
        }
        try (FileSystem jar = FileSystems.newFileSystem(location)) {
            List<String> texts = legalTexts(jar.getPath("/"));
            texts.addAll(legalTexts(jar.getPath("/META-INF")));
            return texts;
        }
    }

    private static List<String> legalTexts(Path folder) throws IOException {
        List<String> texts = new ArrayList<>();
        if (Files.isDirectory(folder)) {
            try (Stream<Path> files = Files.list(folder)) {
                for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
                    if (LEGAL.matcher(folder.relativize(file).toString()).matches()) {
                        texts.add(new String(Files.readAllBytes(file), UTF_8));
                    }
                }
            }
        }
        return texts;
    }
}
