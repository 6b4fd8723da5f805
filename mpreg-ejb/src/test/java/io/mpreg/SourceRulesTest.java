package io.mpreg;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Rules for the sources of all modules that ArchUnit cannot check. */
class SourceRulesTest {

    private static final Path ROOT = Path.of("..").toAbsolutePath().normalize();

    @Test
    void everyPackageIsDocumentedAndNullMarked() throws IOException {
        List<String> wrong = new ArrayList<>();
        for (Path folder : sources().stream().map(Path::getParent).distinct().toList()) {
            // The test kit adds a class to two packages of the engine, which describes them.
            String own =
                    folder.toString()
                            .replace(
                                    "test-kit/src/main/java/io/mpreg/engine",
                                    "src/main/java/io/mpreg/engine");
            Path info = Path.of(own, "package-info.java");
            if (!Files.exists(info)) {
                wrong.add(ROOT.relativize(folder) + ": no package-info.java");
                continue;
            }
            String text = Files.readString(info);
            if (!text.contains("@NullMarked") || !text.startsWith("/**")) {
                wrong.add(ROOT.relativize(info) + ": no @NullMarked, or no text");
            }
        }
        assertThat(wrong).isEmpty();
    }

    @Test
    void aSimpleNameHasOneMeaningInAModule() throws IOException {
        assertThat(
                        types().map(
                                        file ->
                                                ROOT.relativize(file)
                                                        .toString()
                                                        .replaceFirst("/src/main/java/.*/", ": ")))
                .doesNotHaveDuplicates();
    }

    @Test
    void noPackageIsCrowded() throws IOException {
        Map<Path, Long> sizes = types().collect(groupingBy(Path::getParent, counting()));
        // Released public types cannot move.
        sizes.remove(ROOT.resolve("mpreg-api/src/main/java/io/mpreg/api/cache"));
        sizes.values().removeIf(size -> size <= 25);
        assertThat(sizes).isEmpty();
    }

    @Test
    void noJavadocOpensWithAQuestionWord() throws IOException {
        Pattern opening =
                Pattern.compile(
                        "/\\*\\*[\\s*]*(What|Who|Whom|Whose|How|Where|When|Which|Why|Those)(ever)?\\b.*");
        List<String> wrong = new ArrayList<>();
        for (Path file : sources("/src/")) {
            opening.matcher(Files.readString(file))
                    .results()
                    .forEach(match -> wrong.add(file.getFileName() + ": " + match.group()));
        }
        assertThat(wrong).isEmpty();
    }

    @Test
    void noBufferIsUnbounded() throws IOException {
        List<String> wrong = new ArrayList<>();
        for (Path file : sources()) {
            if (Files.readString(file)
                    .matches(
                            "(?s).*new Linked(Blocking|Transfer)(Queue|Deque)(<[^>]*>)?\\(\\).*")) {
                wrong.add(ROOT.relativize(file).toString());
            }
        }
        assertThat(wrong).isEmpty();
    }

    private static Stream<Path> types() throws IOException {
        return sources().stream().filter(file -> !file.endsWith("package-info.java"));
    }

    private static List<Path> sources() throws IOException {
        return sources("/src/main/java/");
    }

    private static List<Path> sources(String folder) throws IOException {
        try (Stream<Path> files = Files.walk(ROOT)) {
            List<Path> sources =
                    files.filter(f -> f.toString().endsWith(".java"))
                            .filter(f -> f.toString().contains(folder))
                            .filter(f -> !f.toString().contains("/target/"))
                            .toList();
            assertThat(sources).hasSizeGreaterThan(100);
            return sources;
        }
    }
}
