package io.mpreg.cli.install;

import io.mpreg.api.ErrorCode;
import io.mpreg.cli.terminal.CommandFailure;
import io.mpreg.cli.terminal.Row;
import io.mpreg.cli.terminal.Terminal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The options that name a server, and the run of a plan on it. */
final class ServerFolder {
    @Parameters(
            paramLabel = "SERVER_FOLDER",
            description = "The folder with Liberty's server.xml, or WildFly's home or base folder.")
    Path folder = Path.of("");

    @Option(
            names = "--home",
            paramLabel = "FOLDER",
            description =
                    "The folder of Liberty or WildFly itself, if the server is not inside it.")
    @Nullable Path home;

    @Option(
            names = "--config",
            paramLabel = "NAME",
            description =
                    "WildFly's configuration. Default: that of the last installation, standalone-mpreg.xml or standalone.xml.")
    @Nullable String config;

    @Option(
            names = "--dry-run",
            description = "Makes the checks, shows the changes, and changes nothing.")
    boolean dryRun;

    /** The step that fills a plan. */
    interface Planner {
        void plan(Installer installer, Plan plan) throws IOException;
    }

    void change(Terminal terminal, Planner planner, String done) {
        Plan plan = new Plan();
        try {
            Installer installer = installer(terminal);
            if (installer.isRunning()) {
                if (!dryRun) {
                    throw CommandFailure.of(
                            ErrorCode.CONFLICT.id(),
                            "the server in " + folder + " is running; stop it first");
                }
                plan.note("the server is running; stop it before the change");
            }
            planner.plan(installer, plan);
            if (!dryRun) {
                plan.apply();
            }
        } catch (IOException e) {
            throw CommandFailure.of(
                    ErrorCode.STORAGE.id(),
                    "the server's files cannot be used: "
                            + e
                            + "; mend that, and repeat the command");
        }
        List<String> lines = new ArrayList<>();
        plan.steps()
                .forEach(
                        step ->
                                lines.add(
                                        "%-6s %s: %s"
                                                .formatted(
                                                        step.text("action"),
                                                        step.text("file"),
                                                        step.text("purpose"))));
        plan.notes().forEach(note -> lines.add("Note: " + note + "."));
        plan.warnings().forEach(warning -> lines.add("Warning: " + warning + "."));
        lines.add(
                plan.steps().isEmpty()
                        ? "Nothing to change."
                        : dryRun ? "Nothing was changed (--dry-run)." : done);
        terminal.result(
                Row.of(
                        "changes",
                        plan.steps().stream().map(Row::fields).toList(),
                        "notes",
                        plan.notes(),
                        "warnings",
                        plan.warnings(),
                        "dryRun",
                        dryRun),
                lines);
    }

    private Installer installer(Terminal terminal) throws IOException {
        if (!Files.isDirectory(folder)) {
            throw CommandFailure.wrongUse("there is no folder " + folder);
        }
        Path server = folder.toRealPath();
        if (Files.exists(server.resolve("server.xml"))) {
            if (config != null) {
                throw CommandFailure.wrongUse(
                        "--config is for WildFly, and this is a Liberty server");
            }
            return new LibertyInstaller(
                    new LibertyConfig(
                            server,
                            home(server.resolve("../../.."), "lib/features"),
                            terminal::variable));
        }
        Path base =
                Files.exists(server.resolve("jboss-modules.jar"))
                        ? server.resolve("standalone")
                        : server;
        if (Files.exists(base.resolve("configuration/domain.xml"))) {
            throw CommandFailure.wrongUse(
                    "a managed domain is not supported; name a standalone server");
        }
        if (!Plan.list(base.resolve("configuration"), ".*\\.xml").isEmpty()) {
            return new WildFlyInstaller(
                    base,
                    home(base.resolve(".."), "jboss-modules.jar"),
                    config,
                    terminal::variable);
        }
        List<Path> servers = Plan.list(server.resolve("usr/servers"), "[^.].*");
        throw CommandFailure.wrongUse(
                folder
                        + " is no server: it has neither a server.xml nor WildFly's configuration"
                        + (servers.isEmpty() ? "" : "; choose among " + servers));
    }

    private Path home(Path usual, String sign) throws IOException {
        Path found = Objects.requireNonNullElse(home, usual.normalize());
        if (!Files.exists(found.resolve(sign))) {
            throw CommandFailure.wrongUse(
                    found
                            + " has no "
                            + sign
                            + "; name the folder of Liberty or WildFly itself with --home");
        }
        return found.toRealPath();
    }
}
