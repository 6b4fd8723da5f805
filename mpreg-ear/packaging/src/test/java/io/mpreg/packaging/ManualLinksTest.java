package io.mpreg.packaging;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ManualLinksTest {

    @Test
    void everyLinkInTheSourcesHasItsTarget() throws IOException {
        ManualLinks.main(new String[] {"../.."});
    }

    @Test
    void aLinkMustLeadToAFileAndAHeadingInTheFolder(@TempDir Path build) throws IOException {
        Path release = Files.createDirectories(build.resolve("target/release"));
        Files.createFile(release.resolveSibling("outside"));
        Files.writeString(
                release.resolve("a.md"),
                """
                # 1. The `top`
                [a](a.md#1-the-top) [b](#1-the-top) [c](https://c.example)
                ```sh
                # comment
                calls[0](code)
                ```
                [d](gone.md#top) [e](../outside) [f](#comment) ![g](g.png) <img src="h.svg">
                """);
        assertThatThrownBy(() -> ManualLinks.main(new String[] {release.toString()}))
                .hasMessage(
                        """
                        these links are dead:
                        a.md: gone.md#top
                        a.md: ../outside
                        a.md: #comment
                        a.md: g.png
                        a.md: h.svg\
                        """);
    }
}
