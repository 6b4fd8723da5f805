package io.mpreg.it.container;

import static java.nio.charset.StandardCharsets.UTF_16;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The containers' entry point, in a folder of the test, with a script in place of Liberty. */
@EnabledOnOs(OS.LINUX)
@Tag("external")
class EntryPointTest {

    private static final int REFUSED = 78;

    @TempDir Path folder;

    @BeforeEach
    void copyTheScripts() throws Exception {
        Outcome.need("bash");
        Outcome.need("openssl");
        try (Stream<Path> scripts = Files.list(Outcome.SHIPPED.resolve("container"))) {
            for (Path script : scripts.toList()) {
                Files.writeString(
                        folder.resolve(script.getFileName()),
                        Files.readString(script)
                                .replace("/tmp/mpreg", folder + "/run")
                                .replace("/etc/mpreg", folder.toString()));
            }
        }
        Files.copy(folder.resolve("liberty.sh"), folder.resolve("server.sh"));
        Path server = Files.writeString(folder.resolve("server"), "#!/bin/sh\nenv\n");
        assertThat(server.toFile().setExecutable(true)).isTrue();
        Files.createDirectory(folder.resolve("users"));
        Files.createDirectory(folder.resolve("tls"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    MPREG_NODE_ID=web1                                  | MPREG_TRANSPORT_SECURED=false
                    MPREG_ADMIN_PASSWORD=                               | has no password
                    MPREG_TRANSPORT_SECURED=                            | true or false
                    MPREG_TLS=flase                                     | true or false
                    MPREG_LISTEN_PORT=tcp://127.0.0.1:9443              | 1 to 65535
                    MPREG_USERS=ann:secret                              | with their roles
                    MPREG_USERS=ann=mpreg-admin                         | ann has no password
                    MPREG_USERS=admin=a admin=b;MPREG_ADMIN_PASSWORD=p  | twice
                    MPREG_USERS=external;MPREG_ADMIN_PASSWORD=p         | no user admin
                    MPREG_CLUSTER_URL=n1:9443;MPREG_ADMIN_PASSWORD=p    | Mount tls.crt
                    """)
    void aWrongVariableRefusesTheStart(String variables, String reason) throws Exception {
        assertRefused(start(variables.split(";", -1)), reason);
    }

    @Test
    void anOpenNodeNeedsNoFiles() throws Exception {
        Outcome open = start("MPREG_TRANSPORT_SECURED= Off");
        assertThat(open.out()).contains("MPREG_TRANSPORT_SECURED=false", "HTTP_PORT=9080");
        assertThat(configuration()).doesNotContain("tls.xml", "basicRegistry");
    }

    @Test
    void aPasswordFileIsReadAsEditorsSaveIt() throws Exception {
        Outcome byVariable = start("MPREG_TLS=no", "MPREG_ADMIN_PASSWORD=a <b");
        assertThat(byVariable.out()).contains("SECURED=true").doesNotContain("a <b");
        assertThat(configuration()).contains("password='{xor}Pn9jPQ=='");

        Path file = Files.writeString(folder.resolve("users/admin"), "\uFEFFa <b\r\n");
        assertThat(start("MPREG_TLS=no").exit()).isZero();
        assertThat(configuration()).contains("password='{xor}Pn9jPQ=='");

        assertRefused(start("MPREG_ADMIN_PASSWORD=other"), "Remove one");
        Files.writeString(file, "one\ntwo\n");
        assertRefused(start(), "on one line");
        Files.writeString(file, "secret", UTF_16);
        assertRefused(start(), "UTF-16");
    }

    @Test
    void aMountedCertificateThatIsIncompleteIsNotReplacedByAnOwnOne() throws Exception {
        Files.writeString(folder.resolve("tls/tls.crt"), "no PEM");
        assertRefused(start("MPREG_ADMIN_PASSWORD=p"), "must have tls.crt and tls.key");
        Files.writeString(folder.resolve("tls/tls.key"), "no PEM");
        assertRefused(start("MPREG_ADMIN_PASSWORD=p"), "no certificate with its unencrypted key");
    }

    private static void assertRefused(Outcome outcome, String reason) {
        assertThat(outcome.err()).contains("MPREG does not start", reason);
        assertThat(outcome.exit()).isEqualTo(REFUSED);
        assertThat(outcome.out()).isEmpty();
    }

    private String configuration() throws Exception {
        return Files.readString(folder.resolve("run/server.xml"));
    }

    private Outcome start(String... variables) throws Exception {
        ProcessBuilder entry = new ProcessBuilder("bash", folder.resolve("start").toString());
        Map<String, String> environment = entry.environment();
        environment.clear();
        environment.put("PATH", folder + ":" + System.getenv("PATH"));
        environment.put("MPREG_NODE_DATA_DIR", folder.resolve("data").toString());
        for (String variable : variables) {
            String[] pair = variable.split("=", 2);
            environment.put(pair[0], pair[1]);
        }
        return Outcome.of(entry, folder);
    }
}
