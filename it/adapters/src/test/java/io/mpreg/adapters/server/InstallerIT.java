package io.mpreg.adapters.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.bench.server.BuildTree;
import io.mpreg.bench.server.deploy.Tool;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * {@code mpreg install} on the files of both real servers. {@code it/install/check} also starts
 * them.
 */
class InstallerIT {
    private final BuildTree tree = new BuildTree(Path.of("../..").toAbsolutePath().normalize());

    @TempDir Path folder;
    private Path server;
    private Path home;
    private List<String> launcher = List.of();

    @BeforeEach
    void create() throws IOException {
        server = Files.createDirectories(folder.resolve("my servers/web"));
        home = tree.liberty();
    }

    private String mpreg(String verb, String... options) throws IOException {
        ProcessBuilder command =
                new ProcessBuilder(
                        tree.commandLine().toString(), verb, server.toString(), "--home=" + home);
        command.command().addAll(List.of(options));
        command.command().addAll(0, launcher);
        Tool.run(verb, command, folder.resolve("out"));
        return Files.readString(folder.resolve("out"));
    }

    private Map<Path, Integer> files() throws IOException {
        Map<Path, Integer> all = new TreeMap<>();
        try (Stream<Path> walk = Files.walk(server)) {
            for (Path file : walk.filter(Files::isRegularFile).toList()) {
                all.put(file, Arrays.hashCode(Files.readAllBytes(file)));
            }
        }
        return all;
    }

    private static String xml(String features, String more) {
        return Stream.of(features.split(" "))
                .map(name -> "  <feature>" + name + "</feature>\r\n")
                .collect(
                        Collectors.joining(
                                "",
                                "<server><featureManager>\r\n",
                                "</featureManager>" + more + "</server>"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    mpOpenAPI-3.1 usr:own  | ''                                                               | mpFaultTolerance-4.0
                    MPCONFIG-3.0           | ''                                                               | jsonb-3.0, mpFaultTolerance-4.0
                    ${web}                 | <variable name='web' defaultValue='webProfile-10.0'/>            | mpFaultTolerance-4.1
                    servlet-6.0            | <include location='${server.config.dir}/more.xml'/>              | mpConfig-3.0
                    mpHealth               | <featureManager><platform>microProfile-6.0</platform></featureManager> | mpConfig-3.0
                    """)
    void theFeaturesFitThoseOfTheServer(String features, String more, String chosen)
            throws IOException {
        Files.writeString(server.resolve("server.xml"), xml(features, more));
        Files.writeString(
                server.resolve("more.xml"),
                xml("mpMetrics-5.0", "<include location='server.xml'/>"));
        Map<Path, Integer> before = files();

        assertThat(mpreg("install", "--dry-run")).contains(chosen).doesNotContain("untested");
        assertThat(files()).isEqualTo(before);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    javaee-8.0                 | ''                                    | has javaee-8.0
                    mpConfig-3.0 mpMetrics-5.1 | ''                                    | fit no MicroProfile
                    ${unset}                   | ''                                    | set that variable
                    servlet-6.0                | <include location='gone.xml'/>        | does not exist
                    servlet-6.0                | <open>                                | cannot be read as XML
                    jakartaee-10.0             | <messagingEngine/>                    | <messagingEngine> in
                    servlet-6.0                | <httpSessionCache libraryRef='other'/> | sessions elsewhere
                    """)
    void aRefusalChangesNothing(String features, String more, String cause) throws IOException {
        Files.writeString(server.resolve("server.xml"), xml(features, more));

        assertThatThrownBy(() -> mpreg("install", "--jms", "--sessions"))
                .hasMessageContaining(cause);
        assertThat(files()).hasSize(1);
    }

    @Test
    void aFolderThatIsNoServerOrRunsOrIsReadOnlyIsRefused() throws IOException {
        assertThatThrownBy(() -> mpreg("install")).hasMessageContaining("is no server");

        Files.writeString(server.resolve("server.xml"), "<server/>");
        Path lock =
                Files.createFile(
                        Files.createDirectory(server.resolve("workarea")).resolve(".sLock"));
        try (FileChannel channel = FileChannel.open(lock, StandardOpenOption.WRITE)) {
            assertThat(channel.lock().isValid()).isTrue();
            assertThatThrownBy(() -> mpreg("install")).hasMessageContaining("is running");
        }

        assertThat(Files.createDirectory(server.resolve("apps")).toFile().setReadOnly()).isTrue();
        assertThatThrownBy(() -> mpreg("install")).hasMessageContaining("read-only");
        assertThat(files()).hasSize(2);
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aSecretThatOnlyTheServerMayReadIsANote() throws IOException {
        Files.writeString(server.resolve("server.xml"), "<server/>");
        Path secret = Files.writeString(server.resolve("server.env"), "PASSWORD=secret");
        Files.setPosixFilePermissions(secret, Set.of());
        if (Files.isReadable(secret)) {
            // The command runs without root's right to read every file.
            launcher = List.of("setpriv", "--bounding-set=-dac_override,-dac_read_search");
        }

        assertThat(mpreg("install")).contains("server.env cannot be read", "Installed.");
    }

    @Test
    void anUpgradeKeepsThePartsAndUninstallRestoresEveryByte() throws IOException {
        Files.writeString(
                server.resolve("server.xml"),
                xml("jakartaee-10.0", "<!-- caf\u00e9 <feature>messagingServer-3.0</feature> -->"),
                StandardCharsets.UTF_16);
        Map<Path, Integer> before = files();
        mpreg("install", "--jms", "--sessions");
        Map<Path, Integer> installed = files();
        assertThat(server.resolve("server.xml"))
                .content(StandardCharsets.UTF_16)
                .contains("<feature>webProfile-10.0");
        assertThat(server.resolve("configDropins/defaults/mpreg.xml"))
                .content()
                .doesNotContain("mpMetrics", "webContainer");

        Files.writeString(server.resolve("mpreg-jms.rar"), "older");
        Files.createFile(Files.createDirectory(server.resolve("workarea")).resolve("cached"));
        mpreg("install");
        assertThat(files()).isEqualTo(installed);

        mpreg("uninstall");
        assertThat(files()).isEqualTo(before);
    }

    @Test
    void wildFlyReadsTheEditsAsTheResultOfTheScriptsAndItsOwnTextCanBeUndone() throws IOException {
        home = tree.wildfly();
        Path original = home.resolve("standalone/configuration/standalone.xml");
        Path files = Files.createDirectory(server.resolve("configuration"));
        Path installed = Files.copy(original, files.resolve("standalone.xml"));
        assertThat(mpreg("install", "--jms", "--tune")).doesNotContain("untested", "Warning");
        Path scripted = Files.copy(original, files.resolve("standalone-mpreg.xml"));

        Path scripts = Path.of("../../liberty-config/src/main/wildfly");
        jbossCli(
                (Files.readString(scripts.resolve("mpreg.cli"))
                                        + Files.readString(
                                                scripts.resolve("messaging/mpreg-jms.cli")))
                                .replaceFirst("(?s)stop-embedded-server.*?embed-server [^\n]*", "")
                        + """
                        embed-server --server-config=standalone.xml
                        /system-property=rewrite:add
                        /system-property=rewrite:remove
                        stop-embedded-server
                        """);
        assertThat(lines(installed)).isEqualTo(lines(scripted));

        mpreg("uninstall");
        assertThat(lines(installed)).isEqualTo(lines(original));
    }

    private static List<String> lines(Path file) throws IOException {
        return Files.readAllLines(file).stream().filter(line -> !line.isBlank()).sorted().toList();
    }

    private void jbossCli(String script) throws IOException {
        ProcessBuilder command =
                new ProcessBuilder(
                                "sh",
                                home.resolve("bin/jboss-cli.sh").toString(),
                                "--file=" + Files.writeString(folder.resolve("all.cli"), script))
                        .directory(server.toFile());
        command.environment()
                .put("JAVA_OPTS", "-Xmx256m -XX:TieredStopAtLevel=1 -Djboss.server.base.dir=.");
        Tool.run("jboss-cli", command, folder.resolve("out"));
    }

    @Test
    void wildFlyKeepsLaterChangesAndGetsItsBrokerBack() throws IOException {
        home = tree.wildfly();
        Path file =
                Files.copy(
                        home.resolve("standalone/configuration/standalone-full.xml"),
                        Files.createDirectory(server.resolve("configuration"))
                                .resolve("standalone.xml"));
        mpreg("install", "--jms");
        assertThat(file)
                .content()
                .contains("java:/jms/mpreg", "fault-tolerance")
                .doesNotContain("max-post-size");
        Files.writeString(file, Files.readString(file).replace("ExampleDS", "ShopDS"));

        mpreg("uninstall");

        assertThat(file)
                .content()
                .contains(
                        "ShopDS",
                        "${ejb.resource-adapter-name:activemq-ra.rar}",
                        "jms-connection-factory=\"java:jboss/DefaultJMSConnectionFactory")
                .doesNotContain("mpreg", "fault-tolerance");
        assertThat(files()).hasSize(1);
    }
}
