package io.mpreg.cli.install;

import io.mpreg.cli.terminal.Terminal;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** The command {@code uninstall}. */
@Command(
        name = "uninstall",
        description = "Removes MPREG from a stopped server. Its data folder stays.")
public final class UninstallCommand implements Runnable {
    @Mixin ServerFolder server = new ServerFolder();

    private final Terminal terminal;

    public UninstallCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public void run() {
        server.change(terminal, Installer::uninstall, "Uninstalled. The node's data folder stays.");
    }
}
