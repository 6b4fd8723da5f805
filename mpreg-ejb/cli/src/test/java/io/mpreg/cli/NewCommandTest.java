package io.mpreg.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NewCommandTest extends ScriptedNode {

    private Result create(String name, String group) {
        return run(
                "new",
                home.resolve(name).toString(),
                "--group=" + group,
                "--repository=https://maven.example/shop?a&b");
    }

    @ParameterizedTest
    @CsvSource({
        "shop, '', shop",
        "My-Shop, com.example, com.example.myshop",
        "import, '', import_"
    })
    void theProjectHasItsNameAndEveryTemplate(String name, String group, String javaPackage)
            throws IOException {
        assertThat(create(name, group).exit()).isZero();

        Path project = home.resolve(name);
        assertThat(project.resolve("pom.xml"))
                .content()
                .contains("<finalName>" + name + "<", "example/shop?a&amp;b")
                .doesNotContain("@");
        assertThat(
                        project.resolve(
                                "src/main/java/" + javaPackage.replace('.', '/') + "/Orders.java"))
                .content()
                .startsWith("package " + javaPackage + ";");
        assertThat(files(project)).isEqualTo(files(Path.of("src/main/starter")));
    }

    private static long files(Path folder) throws IOException {
        try (Stream<Path> all = Files.walk(folder)) {
            return all.filter(Files::isRegularFile).count();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "used, '', not an empty folder",
        "my shop, '', begin with a letter",
        "mpreg, '', avoid mpreg",
        "shop, a..b, --group"
    })
    void aRefusalWritesNothing(String name, String group, String remedy) throws IOException {
        Files.createDirectories(home.resolve("used/notes"));

        assertThat(create(name, group).err()).contains(remedy);
        assertThat(home.resolve(name).resolve("pom.xml")).doesNotExist();
    }
}
