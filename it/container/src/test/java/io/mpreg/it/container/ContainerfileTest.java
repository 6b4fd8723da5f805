package io.mpreg.it.container;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The images run the servers and the JVM on which the build runs all tests. */
class ContainerfileTest {

    @Test
    void libertyRunsOnHotSpotInsteadOfTheBaseImagesOpenJ9() throws IOException {
        String recipe = recipe("liberty");
        String home = find(recipe, "\nCOPY --from=java /opt/java/openjdk (\\S+)\n");

        assertThat(recipe)
                .contains(
                        "\nARG BASE=open-liberty:" + ofBuild("liberty.version") + "-",
                        "\nARG JAVA=eclipse-temurin:" + ofBuild("maven.compiler.release") + "-",
                        "\nFROM ${JAVA} AS java\n")
                .containsSubsequence(
                        "\nENV JAVA_HOME=" + home + " PATH=" + home + "/bin:", "mpreg install");
    }

    /* WildFly's images have Temurin. */
    @Test
    void wildFlyRunsOnTheTestedJava() throws IOException {
        assertThat(find(recipe("wildfly"), "\nARG BASE=quay.io/wildfly/wildfly:(.*)\n"))
                .isEqualTo(ofBuild("wildfly.version") + "-jdk" + ofBuild("maven.compiler.release"));
    }

    private static String recipe(String server) throws IOException {
        return Files.readString(Outcome.SHIPPED.resolve(server).resolve("Containerfile"));
    }

    /* A version on Maven's command line does not change the images. */
    private static String ofBuild(String property) throws IOException {
        String pom = Files.readString(Outcome.SHIPPED.resolve("../../../pom.xml"));
        return find(pom, "<" + Pattern.quote(property) + ">(.*)</");
    }

    private static String find(String text, String pattern) {
        Matcher found = Pattern.compile(pattern).matcher(text);
        assertThat(found.find()).as(pattern).isTrue();
        return found.group(1);
    }
}
