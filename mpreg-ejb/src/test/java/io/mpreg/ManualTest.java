package io.mpreg;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The manual refers only to classes that exist. */
class ManualTest {

    private static final Path ROOT = Path.of("..").toAbsolutePath().normalize();

    @Test
    void everyClassInTheInternalsExists() throws IOException {
        // HTTP headers and classes of Open Liberty.
        Set<String> known =
                new HashSet<>(Set.of("Host", "Upgrade", "WsocConnLink", "ServerEndpointControl"));
        for (Path source : files(".java")) {
            known.addAll(find("(?:class |interface |enum |record |new |[.@(])([A-Z]\\w+)", source));
        }
        List<String> unknown = new ArrayList<>();
        for (Path page : files(".md")) {
            if (page.startsWith(ROOT.resolve("docs/internals"))) {
                find("`(?:[a-z]+\\.)*([A-Z][a-z]\\w+)[`.]", page).stream()
                        .filter(name -> !known.contains(name))
                        .forEach(name -> unknown.add(page.getFileName() + ": " + name));
            }
        }
        assertThat(unknown).isEmpty();
    }

    private static List<String> find(String regex, Path file) throws IOException {
        return Pattern.compile(regex)
                .matcher(Files.readString(file))
                .results()
                .map(match -> match.group(1))
                .toList();
    }

    private static List<Path> files(String suffix) throws IOException {
        try (Stream<Path> all = Files.walk(ROOT)) {
            List<Path> files =
                    all.filter(file -> file.toString().endsWith(suffix))
                            .filter(file -> !ROOT.relativize(file).toString().contains("target/"))
                            .filter(
                                    file ->
                                            !ROOT.relativize(file)
                                                    .toString()
                                                    .contains("node_modules/"))
                            .toList();
            assertThat(files).isNotEmpty();
            return files;
        }
    }
}
