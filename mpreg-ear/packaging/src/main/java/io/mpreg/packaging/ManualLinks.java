package io.mpreg.packaging;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Fails if a page links to a file, an image or a heading that its copy of the manual lacks. */
public final class ManualLinks {

    private static final Pattern LINK =
            Pattern.compile("(?:]\\(|<img [^>]*src=\")(?!https?:)([^)\"]+)");
    private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.*)$");
    private static final Pattern CODE_BLOCK = Pattern.compile("(?ms)^ *```.*?^ *```");
    private static final Set<String> SKIPPED = Set.of(".git", "target", "node_modules");

    private ManualLinks() {}

    /** Takes the root folder of the release or of the sources. */
    public static void main(String[] args) throws IOException {
        Path root = Path.of(args[0]).toAbsolutePath().normalize();
        List<String> dead = new ArrayList<>();
        for (Path page : pages(root)) {
            Matcher link = LINK.matcher(prose(page));
            while (link.find()) {
                String[] parts = link.group(1).split("#", 2);
                Path target = parts[0].isEmpty() ? page : page.resolveSibling(parts[0]).normalize();
                if (!target.startsWith(root)
                        || !Files.exists(target)
                        || (parts.length > 1 && !anchors(target).contains(parts[1]))) {
                    dead.add(root.relativize(page) + ": " + link.group(1));
                }
            }
        }
        if (!dead.isEmpty()) {
            throw new IllegalStateException("these links are dead:\n" + String.join("\n", dead));
        }
    }

    private static List<Path> pages(Path folder) throws IOException {
        List<Path> pages = new ArrayList<>();
        try (Stream<Path> files = Files.list(folder)) {
            for (Path file : files.sorted().toList()) {
                if (file.toString().endsWith(".md")) {
                    pages.add(file);
                } else if (Files.isDirectory(file) && SKIPPED.stream().noneMatch(file::endsWith)) {
                    pages.addAll(pages(file));
                }
            }
        }
        return pages;
    }

    private static Set<String> anchors(Path page) throws IOException {
        Set<String> anchors = new HashSet<>();
        Matcher heading = HEADING.matcher(prose(page));
        while (heading.find()) {
            String title = heading.group(1).toLowerCase(Locale.ROOT);
            anchors.add(title.replaceAll("[^\\w -]", "").replace(' ', '-'));
        }
        return anchors;
    }

    private static String prose(Path page) throws IOException {
        return CODE_BLOCK.matcher(Files.readString(page)).replaceAll("");
    }
}
