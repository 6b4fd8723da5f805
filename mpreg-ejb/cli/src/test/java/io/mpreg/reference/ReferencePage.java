package io.mpreg.reference;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A page whose marked regions are rendered from declarations. */
record ReferencePage(Path file, boolean rewrite) {
    static final Path ROOT = Path.of("../..");

    private static final String COMMAND =
            "mvn test -pl mpreg-ejb/cli -am -Dtest=ReferenceTest -Dreference.rewrite=true";
    private static final Pattern REGION =
            Pattern.compile("(?s)(<!-- reference: ([^>]+) -->).*?(<!-- end of \\2 -->)");

    static ReferencePage of(String name) {
        return new ReferencePage(
                ROOT.resolve("docs/reference").resolve(name),
                Boolean.getBoolean("reference.rewrite"));
    }

    /** Fails unless the page has exactly these regions with these texts, or writes the texts. */
    void check(Map<String, String> regions) throws IOException {
        String page = Files.readString(file).replace("\r\n", "\n");
        assertThat(REGION.matcher(page).results().map(region -> region.group(2)))
                .as("the marked regions of %s", file.getFileName())
                .containsExactlyInAnyOrderElementsOf(regions.keySet());
        String rendered =
                REGION.matcher(page)
                        .replaceAll(
                                region ->
                                        "$1\n\n"
                                                + Matcher.quoteReplacement(
                                                        regions.get(region.group(2)))
                                                + "\n\n$3");
        if (rewrite) {
            Files.writeString(file, rendered);
        } else if (!rendered.equals(page)) {
            throw new AssertionError(
                    "%s differs from the declarations. Edit those, not the marked regions, and run%n%s%nOnly in the page: %s%nOnly in the declarations: %s"
                            .formatted(
                                    file.getFileName(),
                                    COMMAND,
                                    linesOnlyIn(page, rendered),
                                    linesOnlyIn(rendered, page)));
        }
    }

    private static List<String> linesOnlyIn(String text, String other) {
        List<String> lines = new ArrayList<>(text.lines().toList());
        other.lines().forEach(lines::remove);
        return lines;
    }

    static String table(Stream<List<String>> rows, String... header) {
        return row(List.of(header))
                + "\n"
                + "|---".repeat(header.length)
                + "|\n"
                + rows.map(ReferencePage::row).collect(joining("\n"));
    }

    private static String row(List<String> cells) {
        return cells.stream()
                .map(cell -> cell.replace("|", "\\|"))
                .collect(joining(" | ", "| ", " |"));
    }

    static String code(Object text) {
        return "`" + text + "`";
    }

    static String codes(Stream<?> texts) {
        return texts.map(ReferencePage::code).collect(joining(", "));
    }

    /** Gives a phrase a capital letter and a full stop. */
    static String sentence(String text) {
        return Character.toUpperCase(text.charAt(0))
                + text.substring(1)
                + (text.endsWith(".") ? "" : ".");
    }
}
