package io.mpreg.cli.install;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A project that the command of a clone writes finds MPREG's artifacts. */
class ProjectOfACloneTest {

    @TempDir Path clone;

    @BeforeEach
    void checkOut() throws IOException {
        write("liberty-config/pom.xml", "");
    }

    @Test
    void theRefusalNamesTheCommandUntilThisVersionIsInstalled() throws IOException {
        assertRefused("1");
        write("mpreg-ear/installer/target/local-repository.txt", clone.resolve("m2").toString());
        write("m2/io/mpreg/mpreg-bom/1/mpreg-bom-1.pom", "");
        assertRefused("1");
        write("m2/io/mpreg/mpreg-installer/1/mpreg-installer-1.pom", "");

        assertThat(new Release(clone).repository("1")).isEmpty();
        assertRefused("2");
    }

    @Test
    void aBuiltReleaseNeedsNoInstallation() throws IOException {
        Path built =
                Files.createDirectories(
                        clone.resolve("mpreg-ear/release/target/mpreg-1/repository"));

        assertThat(new Release(clone).repository("1")).contains(built.toUri());
    }

    @Test
    void aProjectOfInstalledArtifactsNamesNoRepository(@TempDir Path project) throws IOException {
        new Starter("shop", "org.example", "shop", null).writeTo(project);

        assertThat(project.resolve("pom.xml"))
                .content()
                .contains("<liberty.version>", "mpreg-bom")
                .doesNotContainIgnoringCase("repositor");
    }

    private void assertRefused(String version) {
        assertThatThrownBy(() -> new Release(clone).repository(version))
                .hasMessageContaining("run 'mvn install -DskipTests' in " + clone);
    }

    private void write(String name, String text) throws IOException {
        Files.createDirectories(clone.resolve(name).getParent());
        Files.writeString(clone.resolve(name), text);
    }
}
