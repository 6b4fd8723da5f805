package io.mpreg.cli.install;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.cli.jms.archive.Descriptor;
import io.mpreg.jmx.ExposureCheck;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The installer on a Liberty of the future. {@code InstallerIT} has the manifests of a real one.
 */
class LibertyInstallTest extends Installations {
    private static final String OPEN = "open to the network";

    /**
     * A feature in each line, with those that it needs. A dot marks a private one, and further
     * versions follow after commas.
     */
    private static final String FEATURES =
            """
            .eeCompatible-9.0
            .eeCompatible-10.0
            .eeCompatible-11.0
            .eeCompatible-12.0
            .mpCompatible-6.1 eeCompatible-10.0
            .mpCompatible-7.1 eeCompatible-10.0,11.0
            .mpCompatible-10.0 eeCompatible-11.0,12.0
            servlet-5.0 eeCompatible-9.0
            servlet-6.0 eeCompatible-10.0
            servlet-6.1 eeCompatible-11.0
            servlet-6.2 eeCompatible-12.0
            servlet servlet-5.0,6.0,6.1,6.2
            cdi-4.0 eeCompatible-10.0
            cdi-4.1 eeCompatible-11.0,12.0
            websocket-2.1
            enterpriseBeansLite-4.0
            concurrent-3.0
            jsonb-3.0
            jndi-1.0
            mdb-4.0
            bells-1.0
            sessionCache-1.0 eeCompatible-10.0,11.0
            sessionCache-2.0 eeCompatible-12.0
            messaging-3.1 eeCompatible-10.0,11.0
            messaging-4.0 eeCompatible-12.0
            messagingServer-3.0
            mpConfig-3.1 mpCompatible-6.1,7.1
            mpConfig-4.0 mpCompatible-10.0
            mpConfig mpConfig-3.1,4.0
            mpFaultTolerance-4.1
            mpHealth-4.0
            mpHealth-5.0
            webProfile-11.0 servlet-6.1 cdi-4.1
            jakartaee-10.0 servlet-6.0 messagingServer-3.0
            jakartaee-11.0 eeCompatible-11.0 webProfile-11.0 messaging-3.1 messagingServer-3.0
            microProfile-7.1 mpCompatible-7.1 mpConfig-3.1 mpFaultTolerance-4.1 mpHealth-4.0
            """;

    @Override
    Path server() {
        return folder.resolve("wlp/usr/servers/web");
    }

    @BeforeEach
    void unpackLiberty() throws IOException {
        for (String line : FEATURES.lines().toList()) {
            List<String> words = List.of(line.replaceFirst("^\\.", "").split(" ", -1));
            String name = words.get(0);
            write(
                    "wlp/lib/features/" + name + ".mf",
                    "Subsystem-SymbolicName: test.%s\n%sWLP-Platform: microProfile-%s\nSubsystem-Content: %s\n"
                            .formatted(
                                    name,
                                    line.startsWith(".") ? "" : "IBM-ShortName: " + name + "\n",
                                    name.equals("mpHealth-5.0") ? "10.0" : "7.1",
                                    words.stream()
                                            .skip(1)
                                            .map(LibertyInstallTest::clause)
                                            .collect(Collectors.joining(",\n "))));
        }
    }

    private static String clause(String need) {
        return "test."
                + need.replaceFirst(",(.*)", "; ibm.tolerates:=\"$1\"")
                + "; type=\"osgi.subsystem.feature\"";
    }

    /** Writes server.xml. A word with an @ is a platform. */
    private Path configure(String features, String more) throws IOException {
        String lines =
                Stream.of(features.split(" "))
                        .map(
                                name ->
                                        name.startsWith("@")
                                                ? "<platform>" + name.substring(1) + "</platform>"
                                                : "<feature>" + name + "</feature>")
                        .collect(Collectors.joining("\n    "));
        return write(
                "wlp/usr/servers/web/server.xml",
                "<server>\n  <featureManager>\n    %s\n  </featureManager>\n  %s\n</server>\n"
                        .formatted(lines, more));
    }

    private Path dropIn(String name) {
        return server().resolve("configDropins/defaults/" + name + ".xml");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    jndi-1.0                          | servlet-6.0 cdi-4.0 mpConfig-3.1 mpHealth-4.0 | ''
                    webProfile-11.0                   | servlet-6.1 cdi-4.1 mpConfig-3.1 mpHealth-4.0 | Jakarta EE 11.0
                    @jakartaee-11.0 servlet           | servlet-6.1 cdi-4.1 mpConfig-3.1              | Jakarta EE 11.0
                    @microProfile-10.0 mpConfig       | servlet-6.1 mpHealth-5.0                      | Jakarta EE 11.0,MicroProfile 10.0
                    servlet-6.2                       | cdi-4.1 mpConfig-4.0 mpHealth-5.0             | Jakarta EE 12.0,MicroProfile 10.0
                    """)
    void theLevelsComeFromTheManifestsAndANewerOneIsUntested(
            String features, String added, String untested) throws IOException {
        configure(features, "");

        String output = install();

        assertThat(dropIn("mpreg")).content().contains(added.split(" "));
        assertThat(
                        output.lines()
                                .filter(line -> line.contains("untested"))
                                .map(line -> line.replaceAll("Note: | is untested.*", ""))
                                .collect(Collectors.joining(",")))
                .isEqualTo(untested);
    }

    @Test
    void thePreferredPlatformsCountForVersionlessFeatures() throws IOException {
        configure("servlet", "");
        environment.put("PREFERRED_PLATFORM_VERSIONS", "jakartaee-11.0,jakartaee-10.0");

        assertThat(install()).contains("servlet-6.1");
    }

    @ParameterizedTest
    @CsvSource({"26.0.0.3, false", "25.0.0.12, false", "26.0.0.10, true", "27.0.0.1-beta, true"})
    void aNewerLibertyIsUntested(String version, boolean newer) throws IOException {
        configure("servlet-6.0", "");
        write(
                "wlp/lib/versions/openliberty.properties",
                "com.ibm.websphere.productVersion=" + version);

        assertThat(install().contains("Open Liberty " + version + " is untested")).isEqualTo(newer);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    servlet-5.0                         | the server has servlet-5.0.
                    @jakartaee-9.1 servlet              | the server has jakartaee-9.1.
                    @microProfile-5.0 mpConfig          | the server has microProfile-5.0.
                    @jakartaee-13.0 servlet             | no features of the platform jakartaee-13.0
                    @jakartaee-11.0 servlet-6.0         | [jakartaee-11.0, servlet-6.0] fit no
                    @microProfile-6.1 servlet-6.1       | [microProfile-6.1, servlet-6.1] fit no
                    @jakartaee-10.0 @jakartaee-11.0     | keep one
                    @${LEVEL} servlet                   | set that variable
                    """)
    void aLevelThatCannotWorkIsRefusedByName(String features, String cause) throws IOException {
        configure(features, "");

        assertThat(refusal("install")).contains(cause);
    }

    @Test
    void messagingAndSessionsFollowTheLevel() throws IOException {
        Path file = configure("jakartaee-11.0", "");
        install("--jms", "--sessions");
        assertThat(Descriptor.read(file).root().within("featureManager"))
                .extracting(feature -> feature.element().getTextContent())
                .containsExactly("messaging-3.1", "webProfile-11.0");

        configure("servlet-6.2", "");
        install();
        assertThat(dropIn("mpreg-jms")).content().contains("<feature>messaging-4.0<");
        assertThat(dropIn("mpreg-sessions")).content().contains("<feature>sessionCache-2.0<");
    }

    @Test
    void anEditedDropInThatDoesNotFollowTheLevelGetsAWarning() throws IOException {
        configure("jndi-1.0", "");
        install();
        Files.writeString(dropIn("mpreg"), "<!-- mine -->" + Files.readString(dropIn("mpreg")));
        assertThat(install()).contains("has your changes").doesNotContain("Warning");

        configure("webProfile-11.0", "");
        assertThat(install()).contains("Warning: ", "lacks servlet-6.1, cdi-4.1,");
    }

    @ParameterizedTest
    @ValueSource(strings = {"${env.STAGE}.xml", "https://config.invalid/stage.xml"})
    void anIncludeThatCannotBeReadIsANoteIfItIsOptional(String location) throws IOException {
        configure("servlet-6.0", "<include location='" + location + "'/>");
        assertThat(refusal("install")).contains(location);

        configure("servlet-6.0", "<include optional='true' location='" + location + "'/>");
        assertThat(install()).contains("Note: ", location + ", whose features cannot be read");
        assertThat(uninstall()).contains("Uninstalled");
    }

    @ParameterizedTest
    @CsvSource({"CR, UTF-8", "CR, UTF-16", "CRLF, x-UTF-16LE-BOM", "LF, UTF-8"})
    void anEditKeepsEncodingAndLineEnds(String lineEnd, Charset charset) throws IOException {
        String end = lineEnd.replace("CR", "\r").replace("LF", "\n");
        Path file = configure("jakartaee-10.0", "<!-- caf\u00e9 -->");
        Files.writeString(file, Files.readString(file).replace("\n", end), charset);
        Map<Path, String> before = files();

        install("--jms");
        assertThat(file)
                .content(charset)
                .contains(" -->" + end + "    <feature>servlet-6.0</feature>" + end + "    <!--");

        uninstall();
        assertThat(files()).isEqualTo(before);
    }

    @Test
    void aDropInWithOtherLineEndsCountsAsUnchanged() throws IOException {
        configure("servlet-6.0", "");
        install();
        Files.writeString(dropIn("mpreg"), Files.readString(dropIn("mpreg")).replace('\n', '\r'));

        assertThat(install("--tune")).doesNotContain("your changes");
    }

    @Test
    void aFeatureThatNoCommentCanHoldIsRefused() throws IOException {
        configure("${a--b} messagingServer-3.0", "<variable name='a--b' value='jakartaee-10.0'/>");

        assertThat(refusal("install", "--jms")).contains("<feature>jakartaee-10.0</feature>");
    }

    @Test
    void anEditWhoseResultIsNoXmlChangesNothing() throws IOException {
        Path file = configure("jakartaee-10.0", "");
        install("--jms");
        String end = "<!-- end of mpreg install -->";
        Files.writeString(
                file,
                Files.readString(file).replace(end, "").replace("</server>", end + "</server>"));

        assertThat(refusal("uninstall")).contains("nothing was changed", "server.xml");
    }

    @Test
    void uninstallRepairsTheEditOfAnEarlierInstallerThatIsNoXml() throws IOException {
        String start = "<server>\r<featureManager>\r";
        String feature = "<feature>jakartaee-10.0</feature>";
        String end = "\r</featureManager>\r</server>\r";
        Path file =
                write(
                        "wlp/usr/servers/web/server.xml",
                        start
                                + ("<!-- mpreg install replaces " + feature + " -->\n")
                                + "\r<featureManager>\r<feature>servlet-6.0</feature>\n"
                                + "\r<featureManager>\r<!-- end of mpreg install -->"
                                + end);
        assertThat(refusal("install")).contains("run mpreg uninstall");

        uninstall();

        assertThat(Files.readString(file)).isEqualTo(start + feature + end);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    <httpEndpoint id='defaultHttpEndpoint' host='*'/>                           | will be open to the network. The server listens on all interfaces (the host of <httpEndpoint> in
                    <httpEndpoint id='a' host='localhost'/><httpEndpoint id='b' host='web1'/>   | listens on web1 (
                    <httpEndpoint id='a' host='*' httpPort='-1'/><httpEndpoint id='a'/>         | all interfaces
                    <variable name='defaultHostName' value='*'/>                                | all interfaces (the variable defaultHostName)
                    <httpEndpoint id='a' host='${env.HOST}'/>                                   | may be open to the network. The server listens on ${env.HOST}
                    <variable name='mpreg.transport.tcp' value='0.0.0.0:7400'/>                 | all interfaces (mpreg.transport.tcp)
                    """)
    void anOpenNodeGetsAWarningUntilItIsSecured(String xml, String warning) throws IOException {
        configure("servlet-6.0", xml);
        assertThat(install()).contains("Warning: ", warning, "mpreg.transport.secured=true");
        assertThat(install("--json")).contains("\"warnings\":[\"the node");

        environment.put("MPREG_TRANSPORT_SECURED", "On");
        assertThat(install()).doesNotContain(OPEN);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "<httpEndpoint id='a' host='*'/><httpEndpoint id='a' host='127.0.0.1'/>",
                "<httpEndpoint id='a' host='*' enabled='false'/>",
                "<httpEndpoint id='a' host='*' httpPort='-1' httpsPort='-1'/>",
                "<httpEndpoint id='a' host='${defaultHostName}'/>",
                "<variable name='mpreg.transport.tcp' value='7400'/>",
                "<httpEndpoint host='*'/><variable name='mpreg.transport.secured' value='true'/>"
            })
    void aLocalOrSecuredServerGetsNoWarning(String xml) throws IOException {
        configure("servlet-6.0", xml);

        assertThat(install()).doesNotContain(OPEN, "login");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "LocalHost",
                "a.localhost",
                "127.8.0.1",
                "::1",
                "[::1]",
                "::",
                "127.example"
            })
    void installerAndNodeAgreeOnLoopbackAddresses(String host) throws IOException {
        configure("servlet-6.0", "<httpEndpoint host='" + host + "'/>");

        assertThat(install().contains(OPEN)).isEqualTo(!ExposureCheck.isLoopback(host));
    }

    @Test
    void healthCanBeLeftOutAndAnUpgradeKeepsThat() throws IOException {
        configure("servlet-6.0", "");
        assertThat(install()).contains("hides that path of an application at /; --no-health");
        assertThat(install()).doesNotContain("--no-health");

        install("--no-health");
        install("--tune");
        assertThat(dropIn("mpreg")).content().contains("mpConfig").doesNotContain("mpHealth");

        install("--health");
        assertThat(dropIn("mpreg")).content().contains("mpHealth-4.0");
    }

    @Test
    void noHealthIsRefusedWhereItCannotAct() throws IOException {
        configure("microProfile-7.1", "");
        assertThat(refusal("install", "--no-health")).contains("--no-health", "microProfile-7.1");

        configure("servlet-6.0", "");
        install();
        Files.writeString(dropIn("mpreg"), "<!-- mine -->" + Files.readString(dropIn("mpreg")));
        assertThat(refusal("install", "--no-health")).contains("has your changes");
    }
}
