package io.mpreg.packaging;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Fails if a page of the release's manual links to a file that the release does not have. */
public final class ReleaseLinks {

    private static final Pattern LINK = Pattern.compile("]\\((?!https?:)([^)#]+)");

    private ReleaseLinks() {}

    /** Takes the folder of the release. */
    public static void main(String[] args) throws IOException {
        Path release = Path.of(args[0]).toAbsolutePath().normalize();
        List<String> dead = new ArrayList<>();
        try (Stream<Path> files = Files.walk(release)) {
            for (Path page : files.filter(file -> file.toString().endsWith(".md")).toList()) {
                Matcher link = LINK.matcher(Files.readString(page));
                while (link.find()) {
                    Path target = page.resolveSibling(link.group(1)).normalize();
                    if (!target.startsWith(release) || !Files.exists(target)) {
                        dead.add(release.relativize(page) + ": " + link.group(1));
                    }
                }
            }
        }
        if (!dead.isEmpty()) {
            throw new IllegalStateException("these links are dead in the release: " + dead);
        }
    }
}
