package io.mpreg.cli.install;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mpreg.api.ErrorCode;
import io.mpreg.cli.terminal.CommandFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The installation in WildFly: modules, deployments, and the edits of one configuration. */
final class WildFlyInstaller implements Installer {
    /** The ending of the configuration's copy from before the installation. */
    private static final String BEFORE = ".before-mpreg";

    private static final List<String> SUBSYSTEMS =
            List.of(
                    "ee",
                    "ejb3",
                    "weld",
                    "undertow",
                    "deployment-scanner",
                    "microprofile-config-smallrye");

    private final Path base;
    private final Path home;
    private final Path modules;
    private final Path file;
    private final Path before;

    /** Holds the checksum of the configuration for as long as only the installer has changed it. */
    private final Path checksum;

    private final WildFlyConfig config;
    private final Function<String, Optional<String>> environment;

    WildFlyInstaller(
            Path base,
            Path home,
            @Nullable String name,
            Function<String, Optional<String>> environment)
            throws IOException {
        this.environment = environment;
        this.base = base;
        this.home = home;
        // A server outside the home folder leaves that alone.
        this.modules = (base.startsWith(home) ? home : base).resolve("modules/mpreg");
        Path folder = base.resolve("configuration");
        this.file =
                folder.resolve(
                        name != null
                                ? name
                                : Plan.list(folder, ".*\\" + BEFORE).stream()
                                        .map(
                                                copy ->
                                                        String.valueOf(copy.getFileName())
                                                                .replace(BEFORE, ""))
                                        .findFirst()
                                        .orElse(
                                                Files.exists(folder.resolve("standalone-mpreg.xml"))
                                                        ? "standalone-mpreg.xml"
                                                        : "standalone.xml"));
        if (!Files.isRegularFile(file)) {
            throw CommandFailure.wrongUse(
                    "there is no " + file + "; name the server's configuration with --config");
        }
        this.before = file.resolveSibling(file.getFileName() + BEFORE);
        this.checksum = file.resolveSibling(file.getFileName() + ".mpreg-sum");
        this.config = WildFlyConfig.read(file);
    }

    @Override
    public boolean isRunning() throws IOException {
        Path marker = base.resolve("tmp/startup-marker");
        if (Processes.WINDOWS && Files.exists(marker)) {
            throw CommandFailure.of(
                    ErrorCode.CONFLICT.id(),
                    "the server is running; stop it first. If it has crashed, delete " + marker);
        }
        String option = "-Djboss.server.base.dir=";
        return Processes.any(
                arguments ->
                        arguments.stream()
                                .filter(argument -> argument.startsWith(option))
                                .map(argument -> Path.of(argument.substring(option.length())))
                                .anyMatch(this::isBase));
    }

    private boolean isBase(Path folder) {
        try {
            return folder.isAbsolute() && Files.isSameFile(folder, base);
        } catch (IOException gone) {
            return false;
        }
    }

    @Override
    public void install(Release release, Wishes wishes, Plan plan) throws IOException {
        WildFlyHome server =
                new WildFlyHome(home, environment.apply("JBOSS_MODULEPATH").orElse(""));
        check(wishes, server);
        server.majorVersion().ifPresent(version -> Tested.WILDFLY.noteIfNewer(version, plan));
        configure(wishes, server, plan);
        module("api", "wildfly/module.xml", release, plan);
        deploy("mpreg.ear", release, plan);
        if (wishes.jms || config.hasAdapter()) {
            module("jms", "wildfly/messaging/module.xml", release, plan);
            deploy("mpreg-jms.rar", release, plan);
        }
        if (!plan.steps().isEmpty()) {
            plan.note(
                    "start WildFly with -c "
                            + file.getFileName()
                            + (base.startsWith(home)
                                    ? ""
                                    : ", and with "
                                            + Plan.folderOf(modules)
                                            + " in JBOSS_MODULEPATH"));
        }
        if (wishes.jms && !config.values("messaging-activemq", "server", "name").isEmpty()) {
            plan.note(
                    "the server's own broker keeps its names, such as java:/JmsXA, and gets what is sent through them; see docs/how-to/jms-move.md");
        }
        WildFlyProperties properties = new WildFlyProperties(config, home, environment);
        Exposure.check(new WildFlyListeners(config, properties).bindings(), properties::key, plan);
    }

    private void check(Wishes wishes, WildFlyHome server) throws IOException {
        if (wishes.sessions) {
            throw CommandFailure.wrongUse(
                    "--sessions is for Open Liberty; WildFly keeps sessions in its own cache");
        }
        if (Boolean.FALSE.equals(wishes.health)) {
            throw CommandFailure.wrongUse(
                    "--no-health is for Open Liberty; WildFly answers /health on its management port, where it hides nothing");
        }
        if (server.isBeforeJakarta()) {
            throw CommandFailure.wrongUse(
                    "MPREG needs at least Jakarta EE 10, which WildFly has since version 27; upgrade it, or run MPREG in another server and connect to that");
        }
        List<String> missing = SUBSYSTEMS.stream().filter(name -> !config.has(name)).toList();
        if (!missing.isEmpty()) {
            throw CommandFailure.wrongUse(
                    file
                            + " lacks the subsystems "
                            + String.join(", ", missing)
                            + "; add them, or choose another --config");
        }
        if (!config.values("deployment-scanner", "deployment-scanner", "path")
                .contains("deployments")) {
            throw CommandFailure.wrongUse(
                    file
                            + " does not scan the folder deployments; add a deployment-scanner for it");
        }
        refuseManagedNode();
        List<String> used =
                config.values("messaging-activemq", "jms-queue|jms-topic", "name").stream()
                        .filter(name -> !name.matches("DLQ|ExpiryQueue"))
                        .toList();
        if (wishes.jms && !wishes.beside && !used.isEmpty() && !config.isDefaultProvider()) {
            throw CommandFailure.of(
                    ErrorCode.CONFLICT.id(),
                    "the server's own broker is in use. Add --beside, or empty (docs/how-to/jms-move.md) and remove "
                            + String.join(", ", used));
        }
    }

    private void refuseManagedNode() {
        if (config.root().within("deployments").stream()
                .anyMatch(
                        deployment ->
                                deployment
                                        .attribute("runtime-name")
                                        .matches("mpreg\\.ear|mpreg-jms\\.rar"))) {
            throw CommandFailure.of(
                    ErrorCode.CONFLICT.id(),
                    "MPREG was deployed through the management interface; undeploy it there first");
        }
    }

    private boolean isUnedited() throws IOException {
        return Files.exists(before)
                && Files.exists(checksum)
                && Files.readString(checksum).equals(Plan.checksum(Files.readAllBytes(file)));
    }

    private void configure(Wishes wishes, WildFlyHome server, Plan plan) throws IOException {
        WildFlyEdits edits = new WildFlyEdits(file);
        List<String> purposes = new ArrayList<>();
        if (edits.add(WildFlySubsystem.FAULT_TOLERANCE, server)) {
            purposes.add("MicroProfile Fault Tolerance");
        }
        if (edits.add(WildFlySubsystem.HEALTH, server)) {
            purposes.add("MicroProfile Health");
        }
        if (wishes.tune && edits.allowLargeRequests()) {
            purposes.add("requests of 32 MiB");
        }
        if (wishes.jms && !(config.hasAdapter() && (wishes.beside || config.isDefaultProvider()))) {
            edits.add(WildFlySubsystem.MESSAGING, server);
            edits.addAdapter(!wishes.beside);
            purposes.add(wishes.beside ? "the adapter" : "the adapter as the default provider");
        }
        if (purposes.isEmpty()) {
            return;
        }
        boolean restorable = Files.exists(before) ? isUnedited() : !config.hasAdapter();
        if (!Files.exists(before)) {
            plan.copy(file, before, "for mpreg uninstall");
        }
        byte[] edited = edits.bytes();
        plan.writeXml(file, edited, String.join(", ", purposes));
        if (restorable) {
            plan.write(checksum, Plan.checksum(edited).getBytes(UTF_8), "for mpreg uninstall");
        }
    }

    private void module(String name, String descriptor, Release release, Plan plan)
            throws IOException {
        Path folder = modules.resolve(name).resolve("main");
        String jar = "mpreg-" + name + ".jar";
        plan.writeXml(
                folder.resolve("module.xml"),
                release.bytes(descriptor),
                "the module mpreg." + name);
        if (plan.write(folder.resolve(jar), release.bytes(jar), "its classes")
                && !sharers().isEmpty()) {
            plan.note(
                    sharers() + " share the module mpreg." + name + "; stop and upgrade them too");
        }
    }

    private void deploy(String archive, Release release, Plan plan) throws IOException {
        Path folder = base.resolve("deployments");
        if (plan.write(
                folder.resolve(archive),
                release.bytes(archive),
                archive.endsWith(".ear") ? "the node" : "the resource adapter")) {
            if (config.values("deployment-scanner", "deployment-scanner", "auto-deploy-zipped")
                    .contains("false")) {
                plan.write(
                        folder.resolve(archive + ".dodeploy"),
                        new byte[0],
                        "the scanner waits for it");
            }
            for (Path marker :
                    Plan.list(folder, Pattern.quote(archive) + "\\.(failed|undeployed)")) {
                plan.remove(marker, "of the former version");
            }
        }
    }

    /** Returns the other servers of the home folder that have a node. */
    private List<Path> sharers() throws IOException {
        return Plan.list(home, ".*").stream()
                .filter(
                        other ->
                                base.startsWith(home)
                                        && !other.equals(base)
                                        && Files.exists(other.resolve("deployments/mpreg.ear")))
                .toList();
    }

    @Override
    public void uninstall(Plan plan) throws IOException {
        refuseManagedNode();
        if (isUnedited()) {
            plan.writeXml(file, Files.readAllBytes(before), "as before the installation");
        } else {
            WildFlyEdits edits = new WildFlyEdits(file);
            edits.undo(Files.exists(before) ? WildFlyConfig.read(before) : config);
            plan.writeXml(file, edits.bytes(), "without MPREG, and with your later changes");
        }
        plan.remove(before, "the installer's record");
        plan.remove(checksum, "the installer's record");
        for (Path archive :
                Plan.list(
                        base.resolve("deployments"),
                        "(mpreg\\.ear|mpreg-jms\\.rar)(\\.(deployed|undeployed|failed|dodeploy|isdeploying))?")) {
            plan.remove(archive, "MPREG's deployment");
        }
        if (sharers().isEmpty()) {
            plan.remove(modules, "MPREG's modules");
        }
    }
}
