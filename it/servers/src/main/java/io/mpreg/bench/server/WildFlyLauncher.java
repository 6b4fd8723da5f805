package io.mpreg.bench.server;

import io.mpreg.bench.server.deploy.Deployment;
import io.mpreg.bench.server.deploy.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipFile;

/** Starts WildFly with the configuration that the project's script makes of its standard one. */
final class WildFlyLauncher implements Launcher {

    private static final int STANDARD_PORT = 8080;
    private static final int MANAGEMENT_PORT = 9990;

    private static final String GLOBAL_API =
            """
        embed-server --server-config=standalone-mpreg.xml --std-out=discard
        /subsystem=ee:list-add(name=global-modules,value={name=mpreg.api,meta-inf=true})
        stop-embedded-server
        """;

    private final BuildTree tree;

    WildFlyLauncher(BuildTree tree) {
        this.tree = tree;
    }

    @Override
    public void install(NodeSpec spec, ServerSetup setup) throws IOException {
        Path base = spec.folder().resolve("standalone");
        Folders.copy(tree.wildfly().resolve("standalone"), base);
        Path deployments = base.resolve("deployments");
        for (Path war : setup.allWars(spec, tree)) {
            Files.copy(war, deployments.resolve(war.getFileName()));
        }
        if (spec.isSecured()) {
            Path configuration = base.resolve("configuration");
            Files.write(
                    configuration.resolve("application-users.properties"),
                    TestUsers.wildflyUsers(spec));
            Files.write(
                    configuration.resolve("application-roles.properties"),
                    TestUsers.wildflyRoles(spec));
        }
        WildFlyConfiguration.apply(
                setup, base.resolve("configuration/standalone-mpreg.xml"), base.resolve("modules"));
        tree.install(spec, base, tree.wildfly(), setup);
    }

    @Override
    public void deploy(NodeSpec spec, Build build) throws IOException {
        Folders.replace(
                build.api(),
                spec.folder().resolve("standalone/modules/mpreg/api/main/mpreg-api.jar"));
        if (spec.has(Application.MPREG)) {
            Folders.replace(build.ear(), spec.folder().resolve("standalone/deployments/mpreg.ear"));
        }
    }

    @Override
    public void installJms(NodeSpec spec, List<Deployment> applications, Path folder)
            throws IOException {
        List<String> scripts = new ArrayList<>();
        if (applications.stream().anyMatch(Deployment::hasChannels)) {
            scripts.add(Files.readString(tree.reactive(Product.WILDFLY)));
        }
        for (Deployment application : applications) {
            scripts.add(Files.readString(folder.resolve(application.name() + "-jms.cli")));
        }
        for (Deployment application : applications) {
            if (lacksApi(application)) {
                scripts.add(GLOBAL_API);
                break;
            }
        }
        // One JVM runs all scripts, because loading the embedded server takes most of their time.
        if (!scripts.isEmpty()) {
            configure(spec, Files.write(folder.resolve("all.cli"), scripts));
        }
    }

    /* The connector of channels names the module itself. */
    private static boolean lacksApi(Deployment application) throws IOException {
        try (ZipFile archive = new ZipFile(application.file().toFile())) {
            return application.needsApi()
                    && !application.hasChannels()
                    && archive.stream()
                            .noneMatch(
                                    entry ->
                                            entry.getName()
                                                    .matches(
                                                            ".*/(jboss-deployment-structure\\.xml|mpreg-api[^/]*\\.jar)"));
        }
    }

    @Override
    public void configure(NodeSpec spec, Path file) throws IOException {
        ProcessBuilder builder =
                new ProcessBuilder(
                                tree.wildfly().resolve("bin/jboss-cli.sh").toString(),
                                "--file=" + file.getFileName())
                        .directory(file.toAbsolutePath().resolveSibling(".").toFile());
        builder.environment().put("JBOSS_MODULEPATH", modulePath(spec));
        builder.environment()
                .put(
                        "JAVA_OPTS",
                        "-Xmx512m "
                                + String.join(" ", QuickStart.brief())
                                + " -Djboss.server.base.dir="
                                + spec.folder().resolve("standalone"));
        Tool.run("the script " + file, builder, spec.folder().resolve("jboss-cli.out"));
    }

    private String modulePath(NodeSpec spec) {
        return tree.wildfly().resolve("modules")
                + ":"
                + spec.folder().resolve("standalone/modules");
    }

    @Override
    public Path adapter(NodeSpec spec) {
        return applications(spec).resolve(tree.adapter().getFileName());
    }

    @Override
    public Path applications(NodeSpec spec) {
        return spec.folder().resolve("standalone/deployments");
    }

    @Override
    public String readiness(NodeSpec spec) {
        int port = spec.port() - STANDARD_PORT + MANAGEMENT_PORT;
        return "http://127.0.0.1:" + port + "/health/ready";
    }

    @Override
    public Process launch(NodeSpec spec, List<String> jvmOptions, Map<String, String> environment)
            throws IOException {
        Path base = spec.folder().resolve("standalone");
        List<String> command = new ArrayList<>();
        command.add(tree.wildfly().resolve("bin/standalone.sh").toString());
        command.add("-c");
        command.add("standalone-mpreg.xml");
        command.add("-Djboss.server.base.dir=" + base);
        command.add("-Djboss.socket.binding.port-offset=" + (spec.port() - STANDARD_PORT));
        // Servers with one identifier would roll back each other's prepared transactions.
        command.add("-Djboss.tx.node.id=port-" + spec.port());
        for (Map.Entry<String, String> setting : spec.configuration().entrySet()) {
            command.add("-D" + setting.getKey() + "=" + setting.getValue());
        }
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        builder.environment().put("JBOSS_MODULEPATH", modulePath(spec));
        builder.environment()
                .put(
                        "JAVA_OPTS",
                        "-Xmx512m -Djava.net.preferIPv4Stack=true " + String.join(" ", jvmOptions));
        builder.redirectErrorStream(true);
        builder.redirectOutput(ProcessBuilder.Redirect.appendTo(spec.log().toFile()));
        builder.environment().putAll(environment);
        return builder.start();
    }

    @Override
    public void redeploy(NodeSpec spec, String fileName) throws IOException {
        // The deployment scanner takes a fresh marker as the wish to deploy again.
        Path deployments = spec.folder().resolve("standalone/deployments");
        Files.writeString(deployments.resolve(fileName + ".dodeploy"), fileName);
    }

    @Override
    public boolean redeployed(NodeSpec spec, int times) throws IOException {
        Path log = spec.folder().resolve("standalone/log/server.log");
        return Files.readString(log).split("WFLYSRV0016|WFLYSRV0013").length - 1 >= times;
    }
}
