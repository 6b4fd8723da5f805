package io.mpreg.it.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Rules for the sources of all modules that ArchUnit cannot check. */
class SourceRulesTest {

    /** The modules that are packed into the jar of the folder above them. */
    static final String PART =
            "/(core|client|cdi|journal|cluster|cache|queue|pubsub|rpc|federation|node)";

    private static final List<String> MAIN =
            Repository.files("(?<!/starter)/src/main/java/.*\\.java$");

    @Test
    void everyPackageIsDocumentedAndNullMarked() {
        List<String> described =
                MAIN.stream().filter(file -> file.endsWith("/package-info.java")).toList();
        assertThat(described)
                .allMatch(
                        file -> Repository.text(file).matches("(?s)/\\*\\*.*@NullMarked.*"),
                        "has a text and @NullMarked");
        // The test kit adds a class to two packages of the engine, which describes them.
        assertThat(MAIN.stream().map(SourceRulesTest::packageOf).distinct())
                .isSubsetOf(described.stream().map(SourceRulesTest::packageOf).toList());
    }

    @Test
    void aSimpleNameHasOneMeaningInAJar() {
        assertThat(
                        MAIN.stream()
                                .filter(file -> !file.endsWith("/package-info.java"))
                                .map(
                                        file ->
                                                file.replaceFirst(
                                                        "(" + PART + ")?/src/main/java/.*/", ": ")))
                .doesNotHaveDuplicates();
    }

    @Test
    void testsLieWithTheirSystem() {
        assertThat(
                        Repository.files("/src/test/java/").stream()
                                .filter(file -> file.contains("/issues/")))
                .isEmpty();
    }

    @Test
    void noJavadocOpensWithAQuestionWord() {
        assertThat(
                        find(
                                "/\\*\\*[\\s*]*(What|Who|Whom|Whose|How|Where|When|Which|Why|Those)(ever)?\\b.*",
                                Repository.files("/src/.*\\.java$")))
                .isEmpty();
    }

    @Test
    void noBufferIsUnbounded() {
        assertThat(find("new Linked(Blocking|Transfer)(Queue|Deque)(<[^>]*>)?\\(\\)", MAIN))
                .isEmpty();
    }

    private static String packageOf(String file) {
        return file.replaceFirst(".*/src/main/java/(.*)/.*", "$1");
    }

    private static Stream<String> find(String regex, List<String> files) {
        Pattern pattern = Pattern.compile(regex);
        return files.stream()
                .flatMap(
                        file ->
                                pattern.matcher(Repository.text(file))
                                        .results()
                                        .map(match -> file + ": " + match.group()));
    }
}
