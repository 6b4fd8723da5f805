package io.mpreg.it.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The lists of modules in the build files agree. */
class ModulesTest {

    private static final String ARTIFACT = "<artifactId>(mpreg.*?)<";
    private static final String OWN_ARTIFACT = "</parent>\\s*" + ARTIFACT;

    @Test
    void theBomNamesTheArtifactsOfTheRelease() {
        String repository = Repository.text("mpreg-ear/release/repository.xml");

        assertThat(find("<artifactId>(mpreg-.*?)<", Repository.text("mpreg-ear/bom/pom.xml")))
                .hasSameElementsAs(find(" artifact=\"(mpreg-.*?)\"", repository).toList());
    }

    @Test
    void theSummaryOfTestsWaitsForEveryModule() {
        List<String> poms = defaultBuild("").toList();
        List<String> needed =
                poms.stream()
                        .flatMap(
                                pom ->
                                        find(
                                                ARTIFACT,
                                                pom.replaceAll(
                                                        OWN_ARTIFACT
                                                                + "|(?s)<dependencyManagement>.*</dependencyManagement>",
                                                        "")))
                        .toList();

        assertThat(
                        poms.stream()
                                .flatMap(pom -> find(OWN_ARTIFACT, pom))
                                .filter(module -> !needed.contains(module)))
                .as("modules that no other needs; add a new one to it/report/pom.xml")
                .containsExactly("mpreg-it-report");
    }

    private static Stream<String> defaultBuild(String folder) {
        String pom = Repository.text(folder + "pom.xml");
        return Stream.concat(
                Stream.of(pom),
                find("<module>(.*?)<", pom.split("<profiles>")[0])
                        .flatMap(module -> defaultBuild(folder + module + "/")));
    }

    private static Stream<String> find(String regex, String text) {
        return Pattern.compile(regex).matcher(text).results().map(match -> match.group(1));
    }
}
