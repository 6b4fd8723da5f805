package io.mpreg.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Programs written against the released API still compile and link. */
class SignatureTest {

    private final List<String> released = new ArrayList<>();
    private final Set<String> current;

    SignatureTest() throws Exception {
        for (String release : List.of("0.1.0", "0.2.0-added")) {
            released.addAll(
                    Files.readAllLines(
                            Path.of("src/test/resources/mpreg-api-" + release + ".sig")));
        }
        // True of every class, also of one that has got a superclass.
        released.removeIf(line -> line.endsWith(" extends java.lang.Object"));
        current = Signatures.of(Path.of("target/classes"));
        // A class that is no longer final still serves every program.
        for (String line : List.copyOf(current)) {
            current.add(line.replace(" is public class", " is public final class"));
        }
    }

    @Test
    void everyReleasedSignatureIsStillThere() {
        assertThat(released).hasSizeGreaterThan(1000);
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
}
