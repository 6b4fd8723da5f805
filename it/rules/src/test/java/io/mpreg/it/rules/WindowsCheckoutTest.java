package io.mpreg.it.rules;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A clone on Windows gets every file, with the same line ends as elsewhere. */
class WindowsCheckoutTest {

    private static final Pattern REFUSED =
            Pattern.compile(
                    "(?i)(^|/)(con|conin\\$|conout\\$|prn|aux|nul|com\\d|lpt\\d) *([./]|$)"
                            + "|[<>:\"|?*\\\\\\p{Cntrl}]"
                            + "|[. ](/|$)");

    /** Windows allows 259 characters, and the rest is for the folder of the clone. */
    private static final int LONGEST_PATH = 160;

    private final List<String> files = Repository.files("");

    @Test
    void windowsAcceptsEveryName() {
        assertThat(files.stream().filter(REFUSED.asPredicate())).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"json/nul", "Aux.java", "com1/a", "a:b", "why?", "a./b", "a "})
    void aNameThatWindowsRefusesIsNoticed(String file) {
        assertThat(file).containsPattern(REFUSED);
    }

    @Test
    void noPathIsTooLong() {
        assertThat(files.stream().filter(file -> file.length() > LONGEST_PATH)).isEmpty();
    }

    @Test
    void noTwoNamesDifferOnlyInCase() {
        assertThat(
                        files.stream()
                                .flatMap(WindowsCheckoutTest::withFolders)
                                .distinct()
                                .map(name -> name.toLowerCase(Locale.ROOT)))
                .doesNotHaveDuplicates();
    }

    @Test
    void noFileIsASymbolicLink() {
        assertThat(
                        files.stream()
                                .flatMap(WindowsCheckoutTest::withFolders)
                                .distinct()
                                .map(Repository.ROOT::resolve)
                                .filter(Files::isSymbolicLink))
                .isEmpty();
    }

    @Test
    void gitKeepsTheLineEndsWhateverItsSettings() {
        assertThat(Repository.text(".gitattributes").lines()).contains("* text=auto eol=lf");
    }

    @Test
    void onlyScriptsForWindowsHaveCarriageReturns() throws IOException {
        List<String> wrong = new ArrayList<>();
        for (String file : files) {
            String content = Files.readString(Repository.ROOT.resolve(file), ISO_8859_1);
            boolean binary = content.contains("\0") || file.contains("FuzzTestInputs/");
            if (!binary && !file.endsWith(".cmd") && content.contains("\r")) {
                wrong.add(file);
            }
        }
        assertThat(wrong).isEmpty();
    }

    private static Stream<String> withFolders(String file) {
        return Stream.iterate(
                file,
                name -> !name.isEmpty(),
                name -> name.substring(0, Math.max(0, name.lastIndexOf('/'))));
    }
}
