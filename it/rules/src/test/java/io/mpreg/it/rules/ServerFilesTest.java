package io.mpreg.it.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The shipped {@code server.xml} does not undo the files that secure a node. */
class ServerFilesTest {

    private static final Path LIBERTY = Path.of("../../liberty-config/src/main/liberty");

    /* Open Liberty reads server.xml after the defaults, and even its defaultValue replaces theirs. */
    @ParameterizedTest
    @ValueSource(strings = {"tls.xml", "certificates.xml", "tokens.xml"})
    void noVariableOfASecurityFileIsReplaced(String file) throws IOException {
        assertThat(variables("security/" + file))
                .isNotEmpty()
                .doesNotContainAnyElementsOf(variables("config/server.xml"));
    }

    @Test
    void theHttpsPortIsLeftAloneAndTheMetricsAreAsOpenAsTheNode() throws IOException {
        assertThat(LIBERTY.resolve("config/server.xml"))
                .content()
                .doesNotContain("httpsPort")
                .contains("authentication=\"${mpreg.transport.secured}\"");
    }

    private static List<String> variables(String file) throws IOException {
        return Pattern.compile("<variable name=\"([^\"]+)")
                .matcher(Files.readString(LIBERTY.resolve(file)))
                .results()
                .map(match -> match.group(1))
                .toList();
    }
}
