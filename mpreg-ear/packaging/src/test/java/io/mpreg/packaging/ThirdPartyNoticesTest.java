package io.mpreg.packaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.File;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ThirdPartyNoticesTest {
    @TempDir Path folder;

    @Test
    void hasTheTextsOfTheJarsAndOfTheCatalog() throws IOException {
        assertThat(
                        notices(
                                jar("org/jgrapht/jgrapht-core/1.5/a.jar"),
                                jar("org/jgroups/jgroups/5.1/a.jar", "LICENSE", "META-INF/NOTICE"),
                                jar("target/mpreg-api-1.0.jar")))
                .contains(
                        "  jgrapht-core 1.5 (EPL-2.0)\n  jgroups 5.1 (Apache-2.0)\n\n",
                        "available at https://github.com/jgrapht/jgrapht",
                        "Eclipse Public License - v 2.0",
                        "text of LICENSE",
                        "text of META-INF/NOTICE");
    }

    @Test
    void listsTheScriptsOfALibraryOnce() throws IOException {
        Path preact = Files.createDirectories(folder.resolve("preact/10.1"));
        Files.writeString(preact.resolve("LICENSE"), "its own licence");
        assertThat(notices(preact.resolve("dist/a.js"), preact.resolve("hooks/dist/b.js")))
                .containsOnlyOnce("  preact 10.1 (MIT)")
                .containsOnlyOnce("its own licence");
    }

    @Test
    void failsForAnUnknownLibraryAndForOneWithoutALicenceText() {
        assertThatThrownBy(() -> notices(jar("org/fresh/1.0/fresh.jar", "LICENSE")))
                .hasMessageContaining("add fresh.licence");
        assertThatThrownBy(() -> notices(jar("org/jgroups/9.0/jgroups.jar")))
                .hasMessageContaining("add jgroups.texts");
    }

    @Test
    void listsOnlyTheSelectedGroups() throws IOException {
        Path output = folder.resolve("notices");
        String files = path(jar("info/picocli/picocli/4.7/a.jar"), jar("org/fresh/1.0/a.jar"));
        ThirdPartyNotices.main(
                new String[] {output.toString(), "a.jar", files, "io.mpreg:*,info.picocli:*"});
        assertThat(output).content().contains("picocli 4.7").doesNotContain("fresh");
    }

    private String notices(Path... files) throws IOException {
        Path output = folder.resolve("META-INF/notices");
        ThirdPartyNotices.main(new String[] {output.toString(), "a.ear", path(files)});
        return Files.readString(output);
    }

    private static String path(Path... files) {
        return Stream.of(files).map(Path::toString).collect(Collectors.joining(File.pathSeparator));
    }

    private Path jar(String name, String... entries) throws IOException {
        Path file = folder.resolve(name);
        Files.createDirectories(file.getParent());
        try (FileSystem jar = FileSystems.newFileSystem(file, Map.of("create", true))) {
            Files.createDirectory(jar.getPath("META-INF"));
            for (String entry : entries) {
                Files.writeString(jar.getPath(entry), "text of " + entry);
            }
        }
        return file;
    }
}
