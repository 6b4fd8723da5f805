package io.mpreg.it.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Users can tell the API from the internals of its jar. */
class TiersTest {

    @Test
    void aPublicTypeIsInTheJavadocOrMarkedAsInternal() throws Exception {
        String pom = Files.readString(Path.of("../../mpreg-api/pom.xml"));
        Pattern hiddenPackages = anyOf(pom.split("</?excludePackageNames>", -1)[1].split(",", -1));
        Pattern hiddenTypes =
                anyOf(
                        Pattern.compile("<exclude>\\*(.*)\\.java<")
                                .matcher(pom)
                                .results()
                                .map(file -> file.group(1).replace('/', '.'))
                                .toArray(String[]::new));
        List<String> types =
                Signatures.classNames(PublishedJar.API.location()).stream()
                        .filter(name -> !name.contains("$") && !name.endsWith("-info"))
                        .toList();

        assertThat(types).hasSizeGreaterThan(500);
        for (String name : types) {
            Class<?> type = Class.forName(name, false, getClass().getClassLoader());
            if (Modifier.isPublic(type.getModifiers())) {
                assertThat(Signatures.isInternal(name))
                        .as("whether %s is marked, as what the Javadoc leaves out must be", name)
                        .isEqualTo(
                                hiddenPackages.matcher(type.getPackageName()).matches()
                                        || hiddenTypes.matcher(name).matches());
            }
        }
    }

    private static Pattern anyOf(String[] wildcards) {
        return Pattern.compile(String.join("|", wildcards).replace(".", "\\.").replace("*", ".*"));
    }

    @Test
    void aReleaseFreezesNoNewInternals() throws Exception {
        assertThat(Signatures.of(PublishedJar.API))
                .anyMatch(line -> line.startsWith("io.mpreg.client.Receivers method describe("));
        assertThat(Signatures.added(PublishedJar.API))
                .noneMatch(
                        line -> line.matches("io\\.mpreg\\.(api\\.spi\\.|client\\.Receivers).*"));
    }
}
