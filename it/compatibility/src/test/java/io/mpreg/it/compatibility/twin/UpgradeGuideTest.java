package io.mpreg.it.compatibility.twin;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The guide's section on the last release has no change of behaviour but the allowed ones. */
class UpgradeGuideTest {

    /** Returns the lines under a heading of the first section "From". */
    private static List<String> linesUnder(String heading) throws IOException {
        String section =
                Files.readString(Path.of("../../docs/upgrade.md")).split("(?m)^## From .*\n")[1];
        List<String> parts = List.of(section.split("(?m)^### "));
        assertThat(parts.getFirst().strip()).as("the introduction").doesNotContain("\n");
        assertThat(parts.stream().skip(1).map(part -> part.lines().findFirst().orElseThrow()))
                .containsExactly("Requirements and steps", "Corrected results");
        return parts.stream()
                .filter(part -> part.startsWith(heading))
                .flatMap(part -> part.lines().skip(1))
                .filter(line -> !line.isBlank())
                .toList();
    }

    @Test
    void eachCorrectedResultBeginsWithItsEntry() throws IOException {
        List<String> entries =
                Correction.parse(Files.readString(Path.of("allowed-differences.txt"))).stream()
                        .map(Correction::wrongResult)
                        .toList();

        assertThat(linesUnder("Corrected results"))
                .map(line -> line.replaceFirst("^\\* \\*\\*(.*?)\\*\\*.*", "$1"))
                .containsExactlyInAnyOrderElementsOf(entries);
    }

    @Test
    void noRequirementDescribesAChange() throws IOException {
        Pattern change =
                Pattern.compile(
                        "(?i)\\b(now|no longer|any more|used to|instead|formerly|previously)\\b");

        assertThat(linesUnder("Requirements and steps")).noneMatch(change.asPredicate());
    }
}
