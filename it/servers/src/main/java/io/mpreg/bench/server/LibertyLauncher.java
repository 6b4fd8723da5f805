package io.mpreg.bench.server;

import io.mpreg.bench.server.deploy.Deployment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Starts Open Liberty with the configuration that the project ships, plus drop-ins. */
final class LibertyLauncher implements Launcher {

    private static final String SERVER = "mpreg";

    /** The distance from the HTTP port to that of remote beans, which only their feature opens. */
    private static final int IIOP_OFFSET = 300;

    private final BuildTree tree;

    LibertyLauncher(BuildTree tree) {
        this.tree = tree;
    }

    @Override
    public void install(NodeSpec spec, ServerSetup setup) throws IOException {
        Path server = server(spec);
        Folders.copy(tree.libertyConfig(), server);
        Path apps = Files.createDirectories(server.resolve("apps"));
        for (Path war : setup.allWars(spec, tree)) {
            Files.copy(war, apps.resolve(war.getFileName()));
        }
        Path overrides = Files.createDirectories(server.resolve("configDropins/overrides"));
        Files.writeString(
                overrides.resolve("node.xml"), overrides(spec, setup.allWars(spec, tree)));
        if (spec.isSecured()) {
            Files.writeString(overrides.resolve("users.xml"), TestUsers.libertyDropIn(spec));
        }
        if (setup.database().isPresent()) {
            Files.copy(setup.database().get().driverJar(), server.resolve("driver.jar"));
            Files.writeString(
                    overrides.resolve("order-desk.xml"), dataSource(setup.database().get()));
        }
        if (setup.defaultDatabase().isPresent()) {
            Database database = setup.defaultDatabase().get();
            Files.copy(database.driverJar(), server.resolve("default-driver.jar"));
            Files.writeString(overrides.resolve("default-database.xml"), defaultSource(database));
        }
        if (setup.jms().isPresent()) {
            Files.writeString(
                    overrides.resolve("deployed.xml"), declarations(spec, setup.jms().get()));
            new LateApplications(server)
                    .declare(
                            setup.jms().get().stream()
                                    .filter(Deployment::hasMessageDrivenBeans)
                                    .map(LibertyLauncher::element)
                                    .toList());
        }
        if (setup.profile() == ServerSetup.Profile.LEAN) {
            Path file = server.resolve("server.xml");
            Files.writeString(file, Files.readString(file).replaceAll(".*mpMetrics.*", ""));
        }
        tree.install(spec, server, tree.liberty(), setup);
    }

    @Override
    public void deploy(NodeSpec spec, Build build) throws IOException {
        // As the option --clean does: the modules of two builds may have the same time.
        Folders.remove(server(spec).resolve("workarea"));
        Folders.replace(build.api(), server(spec).resolve("mpreg/mpreg-api.jar"));
        if (spec.has(Application.MPREG)) {
            Folders.replace(build.ear(), server(spec).resolve("apps/mpreg.ear"));
        }
    }

    @Override
    public void installJms(NodeSpec spec, List<Deployment> applications, Path folder)
            throws IOException {
        if (applications.stream().anyMatch(Deployment::hasChannels)) {
            configure(spec, tree.reactive(Product.LIBERTY));
        }
        for (Deployment application : applications) {
            configureJms(spec, application, folder);
        }
    }

    private void configureJms(NodeSpec spec, Deployment application, Path folder)
            throws IOException {
        String dropIn = application.name() + "-jms.xml";
        Folders.replace(folder.resolve(dropIn), defaults(spec).resolve(dropIn));
        Path amended = folder.resolve(application.fileName());
        if (Files.exists(amended)) {
            Folders.replace(amended, applications(spec).resolve(application.fileName()));
        }
    }

    private static Path defaults(NodeSpec spec) {
        return server(spec).resolve("configDropins/defaults");
    }

    @Override
    public void configure(NodeSpec spec, Path file) throws IOException {
        Folders.replace(
                file, server(spec).resolve("configDropins/overrides").resolve(file.getFileName()));
    }

    @Override
    public Path adapter(NodeSpec spec) {
        return server(spec).resolve(tree.adapter().getFileName());
    }

    @Override
    public Path applications(NodeSpec spec) {
        return server(spec).resolve("apps");
    }

    @Override
    public String readiness(NodeSpec spec) {
        return spec.http() + "/health/ready";
    }

    @Override
    public Process launch(NodeSpec spec, List<String> jvmOptions, Map<String, String> environment)
            throws IOException {
        Files.writeString(
                server(spec).resolve("jvm.options"),
                "-Xmx512m\n" + String.join("\n", jvmOptions) + "\n");
        ProcessBuilder builder =
                new ProcessBuilder(tree.liberty().resolve("bin/server").toString(), "run", SERVER);
        builder.environment().put("WLP_USER_DIR", spec.folder().resolve("usr").toString());
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        // Without this the script's shell would stand between this command and the server's
        // process.
        builder.environment().put("WLP_SKIP_UMASK", "true");
        builder.redirectErrorStream(true);
        builder.redirectOutput(ProcessBuilder.Redirect.appendTo(spec.log().toFile()));
        LateApplications late = new LateApplications(server(spec));
        late.withdraw();
        Readiness.StartLog log = Readiness.StartLog.fromNow(spec, 0);
        builder.environment().putAll(environment);
        Process process = builder.start();
        late.follow(process, log);
        return process;
    }

    @Override
    public void redeploy(NodeSpec spec, String fileName) throws IOException {
        // The server watches the file and takes up every change.
        Files.setLastModifiedTime(
                applications(spec).resolve(fileName), FileTime.from(Instant.now()));
    }

    @Override
    public boolean redeployed(NodeSpec spec, int times) throws IOException {
        Path log = server(spec).resolve("logs/messages.log");
        return Files.readString(log).split("CWWKZ0003I").length - 1 >= times;
    }

    private static Path server(NodeSpec spec) {
        return spec.folder().resolve("usr/servers").resolve(SERVER);
    }

    private static String overrides(NodeSpec spec, List<Path> wars) {
        List<String> lines = new ArrayList<>();
        lines.add("<server>");
        lines.add("  <variable name=\"http.port\" value=\"" + spec.port() + "\"/>");
        for (Map.Entry<String, String> setting : spec.configuration().entrySet()) {
            lines.add(
                    "  <variable name=\""
                            + Xml.escaped(setting.getKey())
                            + "\" value=\""
                            + Xml.escaped(setting.getValue())
                            + "\"/>");
        }
        for (Path war : wars) {
            lines.add("  <webApplication location=\"" + war.getFileName() + "\">");
            lines.add("    <classloader commonLibraryRef=\"mpreg\"/>");
            lines.add("  </webApplication>");
        }
        lines.add("</server>");
        return String.join("\n", lines) + "\n";
    }

    private static String declarations(NodeSpec spec, List<Deployment> applications) {
        List<String> lines = new ArrayList<>(List.of("<server>", "  <featureManager>"));
        applications.stream()
                .flatMap(application -> application.features().stream())
                .distinct()
                .forEach(feature -> lines.add("    <feature>" + feature + "</feature>"));
        lines.add("  </featureManager>");
        // Otherwise a failing listener or servlet shows only at the first request.
        lines.add("  <webContainer deferServletLoad=\"false\"/>");
        lines.add(
                "  <iiopEndpoint id=\"defaultIiopEndpoint\" host=\"127.0.0.1\" iiopPort=\"%s\"/>"
                        .formatted(spec.port() + IIOP_OFFSET));
        if (applications.stream()
                .anyMatch(any -> any.features().contains("enterpriseBeansRemote-4.0"))) {
            // With security the ORB waits for a registry and keys, which would also open HTTPS.
            lines.add("  <basicRegistry id=\"basic\" realm=\"mpreg\"/>");
            lines.add(
                    "  <keyStore id=\"defaultKeyStore\" password=\"" + TestUsers.PASSWORD + "\"/>");
            lines.add("  <httpEndpoint id=\"defaultHttpEndpoint\" httpsPort=\"-1\"/>");
            lines.add(
                    "  <iiopEndpoint id=\"defaultIiopEndpoint\"><iiopsOptions iiopsPort=\"%s\" sslRef=\"defaultSSLConfig\"/></iiopEndpoint>"
                            .formatted(spec.port() + 2 * IIOP_OFFSET));
        }
        applications.stream()
                .filter(any -> !any.hasMessageDrivenBeans())
                .map(LibertyLauncher::element)
                .forEach(lines::add);
        lines.add("</server>");
        return String.join("\n", lines) + "\n";
    }

    static String element(Deployment application) {
        return "  <%sApplication name=\"%s\" location=\"%s\">%s</%1$sApplication>"
                .formatted(
                        application.type().equals("ear") ? "enterprise" : "web",
                        Xml.escaped(application.name()),
                        Xml.escaped(application.fileName()),
                        application.needsApi() ? "<classloader commonLibraryRef=\"mpreg\"/>" : "");
    }

    private static String defaultSource(Database database) {
        return """
                <server>
                  <featureManager><feature>jdbc-4.2</feature></featureManager>
                  <dataSource id="DefaultDataSource" jndiName="%s" type="javax.sql.XADataSource"%s>
                    <jdbcDriver javax.sql.XADataSource="%s">
                      <library><file name="${server.config.dir}/default-driver.jar"/></library>
                    </jdbcDriver>
                    <connectionManager maxPoolSize="%s"/>
                    <properties URL="%s" user="%s" password="%s"/>
                  </dataSource>
                </server>
                """
                .formatted(
                        Database.DEFAULT_NAME,
                        database.isRestartable() ? " validationTimeout=\"10s\"" : "",
                        database.xaDataSource().getName(),
                        Database.POOL,
                        Xml.escaped(database.url()),
                        Database.USER,
                        TestUsers.PASSWORD);
    }

    private static String dataSource(Database database) {
        return """
                <server>
                  <featureManager><feature>persistence-3.1</feature></featureManager>
                  <dataSource jndiName="%s" type="java.sql.Driver"%s>
                    <jdbcDriver>
                      <library><file name="${server.config.dir}/driver.jar"/></library>
                    </jdbcDriver>
                    <properties URL="%s" user="%s" password="%s"/>
                  </dataSource>
                </server>
                """
                .formatted(
                        Database.JNDI_NAME,
                        database.validated() ? " validationTimeout=\"10s\"" : "",
                        Xml.escaped(database.url()),
                        Database.USER,
                        TestUsers.PASSWORD);
    }
}
