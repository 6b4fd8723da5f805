package io.mpreg.reference;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReferencePageTest {
    private static final String PAGE =
            "before\n<!-- reference: a -->\n\nold\n\n<!-- end of a -->\nafter\n";

    private Path file;

    @BeforeEach
    void writePage(@TempDir Path folder) throws IOException {
        file = Files.writeString(folder.resolve("page.md"), PAGE);
    }

    @Test
    void aStalePageFailsWithTheDifferenceAndTheCommand() {
        assertThatThrownBy(() -> new ReferencePage(file, false).check(Map.of("a", "new")))
                .hasMessageContainingAll("[old]", "[new]", "-Dreference.rewrite=true");
        assertThat(file).hasContent(PAGE);
    }

    @Test
    void aRewriteChangesOnlyTheRegion() throws IOException {
        new ReferencePage(file, true).check(Map.of("a", "${x} \\|"));
        assertThat(file).hasContent(PAGE.replace("old", "${x} \\|"));
    }

    @Test
    void aTableWithoutMarkersFails() {
        assertThatThrownBy(() -> new ReferencePage(file, true).check(Map.of("a", "", "lost", "")))
                .hasMessageContaining("lost");
    }
}
