package example;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/** The comparison of a guide's code with the test that runs it. */
final class GuideCode {

    private GuideCode() {}

    static void assertIsIn(String guide, Class<?> test) throws IOException {
        String source =
                withoutBlanks(
                        Files.readString(
                                        Path.of(
                                                "src/test/java/example/"
                                                        + test.getSimpleName()
                                                        + ".java"))
                                .replace("static class", "class"));
        String page = Files.readString(Path.of("../../docs/how-to/" + guide));
        assertThat(
                        Pattern.compile("(?s)```java(.*?)```")
                                .matcher(page)
                                .results()
                                .flatMap(block -> block.group(1).lines()))
                .isNotEmpty()
                .allSatisfy(
                        line ->
                                assertThat(source)
                                        .contains(
                                                withoutBlanks(
                                                        line.replaceAll(
                                                                "(//|\\*;|\\.\\.\\.).*", ""))));
    }

    private static String withoutBlanks(String code) {
        return code.replaceAll("\\s", "");
    }
}
