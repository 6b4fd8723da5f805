package io.mpreg.packaging;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Properties;
import java.util.stream.Stream;

/**
 * Writes the list of the libraries in an archive, with their licences, notices and sources. It
 * fails for a library that {@code libraries.properties} does not describe.
 */
public final class ThirdPartyNotices {

    private static final String CATALOG = "libraries.properties";
    private static final String RULE = "=".repeat(80);

    private ThirdPartyNotices() {}

    /**
     * Takes the file to write, the archive's name and its files as a class path. A fourth argument
     * selects among these files by a list of {@code GROUP:*}, as the Shade plugin takes it.
     */
    public static void main(String[] args) throws IOException {
        List<Path> files =
                Stream.of(args[2].split(File.pathSeparator))
                        .map(Path::of)
                        .filter(file -> args.length == 3 || isSelected(file, args[3]))
                        .toList();
        Path output = Path.of(args[0]);
        Files.createDirectories(output.resolveSibling(""));
        Files.writeString(output, notices(args[1], files));
    }

    private static boolean isSelected(Path jar, String groups) {
        String path = jar.toString().replace(File.separatorChar, '.');
        return Stream.of(groups.split(","))
                .anyMatch(group -> path.contains("." + group.split(":")[0].strip() + "."));
    }

    private static String notices(String archive, List<Path> files) throws IOException {
        Properties catalog = new Properties();
        catalog.load(new StringReader(resource(CATALOG)));
        List<BundledLibrary> libraries =
                files.stream()
                        .filter(file -> !isOwn(file))
                        .map(BundledLibrary::of)
                        .distinct()
                        .sorted(
                                Comparator.comparing(
                                        BundledLibrary::name, String.CASE_INSENSITIVE_ORDER))
                        .toList();
        StringBuilder list = new StringBuilder(archive + " contains these libraries:\n\n");
        StringBuilder sections = new StringBuilder();
        for (BundledLibrary library : libraries) {
            String title =
                    "%s %s (%s)"
                            .formatted(
                                    library.name(),
                                    library.version(),
                                    fact(catalog, library, "licence"));
            list.append("  ").append(title).append('\n');
            sections.append(String.join("\n", "", RULE, title, "Its source code is available at "));
            sections.append(fact(catalog, library, "source")).append('\n').append(RULE);
            for (String text : texts(catalog, library)) {
                sections.append("\n\n").append(text.replace("\r\n", "\n").stripTrailing());
            }
            sections.append('\n');
        }
        return list.append(sections).toString();
    }

    /* A module of this project is on the class path as its jar or as its folder of classes. */
    private static boolean isOwn(Path file) {
        return file.endsWith("target/classes") || file.toFile().getName().startsWith("mpreg-");
    }

    private static List<String> texts(Properties catalog, BundledLibrary library)
            throws IOException {
        List<String> texts = new ArrayList<>();
        for (String file : catalog.getProperty(library.name() + ".texts", "").split(" +")) {
            if (!file.isEmpty()) {
                texts.add(resource(file));
            }
        }
        texts.addAll(library.legalTexts());
        if (texts.isEmpty()) {
            throw missing(library, "texts");
        }
        return texts;
    }

    private static String fact(Properties catalog, BundledLibrary library, String key) {
        String value = catalog.getProperty(library.name() + "." + key);
        if (value == null) {
            throw missing(library, key);
        }
        return value;
    }

    private static IllegalStateException missing(BundledLibrary library, String key) {
        return new IllegalStateException(
                "%s is bundled; read its licence, and add %s.%s to %s in mpreg-ear/packaging"
                        .formatted(library.location(), library.name(), key, CATALOG));
    }

    private static String resource(String name) throws IOException {
        try (InputStream in = ThirdPartyNotices.class.getResourceAsStream("/licences/" + name)) {
            if (in == null) {
                throw new IOException("mpreg-ear/packaging has no resource licences/" + name);
            }
            return new String(in.readAllBytes(), UTF_8);
        }
    }
}
