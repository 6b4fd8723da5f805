package io.mpreg.packaging;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReleaseLinksTest {

    @Test
    void aLinkMustLeadToAFileInTheRelease(@TempDir Path build) throws IOException {
        Path release = Files.createDirectory(build.resolve("release"));
        Files.createFile(build.resolve("outside"));
        Files.writeString(
                release.resolve("a.md"),
                "[a](a.md#top) [b](#top) [c](https://c.example) [d](gone.md#top) [e](../outside)");
        assertThatThrownBy(() -> ReleaseLinks.main(new String[] {release.toString()}))
                .hasMessageEndingWith("[a.md: gone.md, a.md: ../outside]");
    }
}
