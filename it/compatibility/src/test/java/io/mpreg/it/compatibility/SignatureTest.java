package io.mpreg.it.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** Programs written against the released jars still compile and link. */
@ParameterizedClass
@EnumSource(PublishedJar.class)
class SignatureTest {

    private final Set<String> released;
    private final Set<String> current;

    SignatureTest(PublishedJar jar) throws Exception {
        released = jar.released();
        assertThat(released).hasSizeGreaterThan(jar == PublishedJar.API ? 1000 : 0);
        // True of every class, also of one that has got a superclass.
        released.removeIf(line -> line.endsWith(" extends java.lang.Object"));
        current = Signatures.of(jar);
        // A class that is no longer final still serves every program.
        for (String line : List.copyOf(current)) {
            current.add(line.replace(" is public class", " is public final class"));
        }
    }

    @Test
    void everyReleasedSignatureIsStillThere() {
        assertThat(
                        released.stream()
                                .filter(
                                        line ->
                                                !line.contains(Signatures.REQUIRES)
                                                        && !current.contains(line)))
                .isEmpty();
    }

    @Test
    void noReleasedTypeHasANewMethodWithoutADefault() {
        assertThat(
                        current.stream()
                                .filter(line -> line.contains(Signatures.REQUIRES))
                                .filter(
                                        line ->
                                                released.contains(
                                                        line.split(" ")[0] + " is extensible"))
                                .filter(line -> !released.contains(line)))
                .isEmpty();
    }

    /**
     * A new constant stops an exhaustive switch from compiling. Only the editions and their options
     * have to grow.
     */
    @Test
    void noReleasedEnumHasANewConstant() {
        assertThat(
                        current.stream()
                                .filter(line -> line.matches("(\\S+) field .* \\1"))
                                .filter(line -> released.contains(line.split(" ")[0] + " is enum"))
                                .filter(
                                        line ->
                                                !line.matches(
                                                        "\\S+\\.(Compatibility|EditionOption) .*"))
                                .filter(line -> !released.contains(line)))
                .isEmpty();
    }
}
