package io.mpreg.cli.install;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The installer on a WildFly that cannot boot. {@code InstallerIT} shows the edits to a real one.
 */
class WildFlyInstallTest extends Installations {
    private static final String MODULES =
            "wildfly/modules/system/layers/base/org/wildfly/extension/";
    private static final String LOCAL = "<inet-address value=\"${jboss.bind.address:127.0.0.1}\"/>";
    private static final String CONFIGURATION =
            """
            <!DOCTYPE server [<!-- it's <not/> an element --><!ENTITY shop "a > b">]>
            <!-- The caf\u00e9's server. -->
            <server xmlns="urn:jboss:domain:20.0">
                <extensions>
                    <extension module="org.jboss.as.ee"/> <!-- <extension module="old"/> -->
                </extensions>
                <system-properties>
                    <property name="password" value="${ENC::resolver:RUxZ}"/>
                    <property name='shop' value='&shop; />'/>
                </system-properties>
                <profile>
                    <subsystem xmlns="urn:jboss:domain:deployment-scanner:2.0">
                        <deployment-scanner path="deployments"/>
                    </subsystem>
                    <subsystem xmlns="urn:jboss:domain:ee:6.0">
                        <default-bindings datasource="shop" />
                    </subsystem>
                    <e:subsystem xmlns:e="urn:jboss:domain:ejb3:10.0">
                        <e:pools><e:strict-max-pool name="mdb-strict-max-pool"/></e:pools>
                    </e:subsystem>
                    <subsystem xmlns="urn:wildfly:elytron:18.0">
                        <file path="${env.KEYSTORE}"><![CDATA[<file>]]></file>
                    </subsystem>
                    <subsystem xmlns="urn:wildfly:health:1.0"/>
                    <subsystem xmlns="urn:jboss:domain:resource-adapters:7.1"/>
                    <subsystem xmlns="urn:jboss:domain:undertow:14.0">
                        <http-listener name="web" socket-binding="http"/>
                        <https-listener name="own" socket-binding="https" max-post-size="1"/>
                    </subsystem>
                    <subsystem xmlns="urn:jboss:domain:weld:5.0"/>
                    <subsystem xmlns="urn:wildfly:microprofile-config-smallrye:2.0"/>
                </profile>
                <interfaces>
                    <interface name="management"><any-address/></interface>
                    <interface name="public">LOCAL</interface>
                </interfaces>
                <socket-binding-group default-interface="public">
                    <socket-binding name="http"/>
                    <socket-binding name="https"/>
                    <socket-binding name="management-http" interface="management"/>
                </socket-binding-group>
            </server>
            """
                    .replace("LOCAL", LOCAL);

    private Path file;

    @Override
    Path server() {
        return folder.resolve("wildfly");
    }

    @BeforeEach
    void unpackWildFly() throws IOException {
        write("wildfly/jboss-modules.jar", "");
        write(MODULES + "microprofile/fault-tolerance-smallrye/main/module.xml", "");
        write(MODULES + "microprofile/health-smallrye/main/module.xml", "");
        write(MODULES + "messaging-activemq/main/module.xml", "");
        file = write("wildfly/standalone/configuration/standalone.xml", CONFIGURATION);
    }

    private void change(String part, String replacement) throws IOException {
        assertThat(file).content(UTF_8).contains(part);
        Files.writeString(file, Files.readString(file).replace(part, replacement));
    }

    @Test
    void theNodeAddsFourLinesAndNeedsNoVariableOrSecret() throws IOException {
        install();

        assertThat(
                        Files.readString(file)
                                .replaceAll("(?m)^ {8}<.*(tolerance|health)-smallrye.*\n", ""))
                .isEqualTo(CONFIGURATION);
        assertThat(Files.readAllLines(file)).hasSize((int) CONFIGURATION.lines().count() + 4);
        assertThat(install()).contains("Nothing to change.");
    }

    @ParameterizedTest
    @CsvSource({"LF, UTF-8", "CR, UTF-8", "CRLF, UTF-16"})
    void uninstallTakesOutEveryEditAndKeepsLaterChanges(String lineEnd, Charset charset)
            throws IOException {
        String end = lineEnd.replace("CR", "\r").replace("LF", "\n");
        String original = CONFIGURATION.replace("\n", end);
        Files.writeString(file, original, charset);

        install("--jms", "--tune");
        String installed = Files.readString(file, charset);
        assertThat(installed)
                .contains(
                        "<default-bindings datasource=\"shop\" jms-connection-factory=\"java:/jms/mpreg\" />",
                        "<e:resource-adapter-ref resource-adapter-name=\"mpreg-jms\"/>",
                        "socket-binding=\"http\" max-post-size=\"33554432\"/>",
                        "max-post-size=\"1\"");
        assertThat(installed.replace(end, "")).doesNotContain("\r", "\n");
        Files.writeString(file, installed.replace("shop", "store"), charset);

        uninstall();
        assertThat(Files.readString(file, charset)).isEqualTo(original.replace("shop", "store"));
    }

    @Test
    void aCommentInMpregsElementsOutlastsThem() throws IOException {
        install("--jms");
        change("<xa-pool>", "<xa-pool><!-- ask Ann -->");

        uninstall();

        assertThat(file).content(UTF_8).contains("<!-- ask Ann -->").doesNotContain("mpreg");
    }

    @Test
    void theAdapterIsWrittenInTheSchemaOfTheFile() throws IOException {
        change("resource-adapters:7.1", "resource-adapters:6.1");

        install("--jms", "--beside");

        assertThat(file)
                .content(UTF_8)
                .contains("<user-name>none</user-name>")
                .doesNotContain("jms-connection-factory", "resource-adapter-ref");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    wildfly:health      | wildfly:other   | lacks the subsystem health
                    :resource-adapters: | :other:         | lacks the subsystem resource-adapters
                    mdb-strict-max-pool | other           | lacks the pool mdb-strict-max-pool
                    <default-bindings   | <other          | lacks <default-bindings>
                    """)
    void aFileThatWouldNotBootIsRefused(String part, String replacement, String cause)
            throws IOException {
        change(part, replacement);

        assertThat(refusal("install", "--jms")).contains(cause);
    }

    @Test
    void anElementInAnEntityIsRefused() throws IOException {
        change("<!ENTITY shop", "<!ENTITY more '<paths/>'><!ENTITY shop");
        change("<profile>", "&more;<profile>");

        assertThat(refusal("install")).contains("cannot be edited");
    }

    @Test
    void anExtensionMustBeOnTheModulePath() throws IOException {
        Files.move(folder.resolve("wildfly/modules"), folder.resolve("elsewhere"));
        assertThat(refusal("install")).contains("lacks the module", "fault-tolerance-smallrye");

        environment.put("JBOSS_MODULEPATH", folder.resolve("elsewhere").toString());
        assertThat(install()).contains("Installed.");
    }

    @Test
    void noHealthIsRefusedByName() throws IOException {
        assertThat(refusal("install", "--no-health")).contains("--no-health is for Open Liberty");
    }

    @ParameterizedTest
    @CsvSource({
        "<resource-root path='wildfly-undertow-39.0.2.Final.jar'/>, false",
        "<resource-root path='wildfly-undertow-41.0.0.Final.jar'/>, true",
        "<artifact name='org.wildfly:wildfly-undertow:41.0.0.Final'/>, true"
    })
    void aNewerWildFlyIsUntested(String jar, boolean newer) throws IOException {
        write(MODULES + "undertow/main/module.xml", jar);

        assertThat(install().contains("WildFly 41 is untested")).isEqualTo(newer);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    <any-address/>                                   | will be open to the network. The server listens on all interfaces (the interface public in
                    <inet-address value='${a,env.B:0.0.0.0}'/>       | all interfaces
                    <inet-address value='${env.ADDRESS}'/>           | may be open to the network. The server listens on ${env.ADDRESS}
                    <nic name='eth0'/>                               | listens on a network interface
                    """)
    void anOpenNodeGetsAWarningUntilItIsSecured(String criterion, String warning)
            throws IOException {
        change(LOCAL, criterion);
        assertThat(install()).contains("Warning: ", warning, "mpreg.transport.secured=true");

        change(
                "</system-properties>",
                "<property name='mpreg.transport.secured' value='true'/></system-properties>");
        assertThat(install()).doesNotContain("Warning");
    }

    @Test
    void theAddressMayComeFromTheStartOptionsOrTheSocket() throws IOException {
        String option = "JAVA_OPTS=\"$JAVA_OPTS -Djboss.bind.address=web1\"\n";
        String options = "wildfly/bin/standalone.conf" + (Processes.WINDOWS ? ".bat" : "");
        write(options, "#" + option);
        assertThat(install()).doesNotContain("Warning", "login");

        write(options, option);
        assertThat(install()).contains("listens on web1 (");

        write(options, "");
        change("name=\"https\"/>", "name=\"https\" interface=\"management\"/>");
        assertThat(install()).contains("all interfaces (the interface management");
    }
}
