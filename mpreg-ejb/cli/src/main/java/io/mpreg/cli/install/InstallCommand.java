package io.mpreg.cli.install;

import io.mpreg.cli.terminal.CommandFailure;
import io.mpreg.cli.terminal.Terminal;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The command {@code install}. */
@Command(
        name = "install",
        description = "Installs or upgrades MPREG in a stopped Open Liberty server or WildFly.")
public final class InstallCommand implements Runnable {
    @Mixin ServerFolder server = new ServerFolder();
    @Mixin Wishes wishes = new Wishes();

    @Option(
            names = "--release",
            paramLabel = "FOLDER",
            description = "The unpacked release. Default: that of this command.")
    @Nullable Path release;

    private final Terminal terminal;

    public InstallCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public void run() {
        if (wishes.beside && !wishes.jms) {
            throw CommandFailure.wrongUse("--beside needs --jms");
        }
        Release files = release == null ? Release.own() : new Release(release);
        server.change(
                terminal,
                (installer, plan) -> installer.install(files, wishes, plan),
                "Installed. Start the server, and run mpreg check.");
    }
}
