package io.mpreg.cli.command;

import io.mpreg.cli.terminal.DryRunEnd;
import io.mpreg.cli.terminal.Row;
import io.mpreg.cli.terminal.Terminal;
import java.util.function.Supplier;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * The question before a change that can lose confirmed work. A dry run prints the effect in its
 * place, and ends the command there, so a command must ask before each change.
 */
final class LossConfirmation {
    @Option(names = "--dry-run", description = "Only says what would be lost.")
    boolean dryRun;

    @Mixin Confirmation confirmation = new Confirmation();

    /** Fails unless the user agrees. */
    void require(Terminal terminal, String effect) {
        require(terminal, effect, () -> "");
    }

    /**
     * Fails unless the user agrees.
     *
     * @param detail a further sentence, which only a dry run asks the node for
     */
    void require(Terminal terminal, String effect, Supplier<String> detail) {
        if (dryRun) {
            throw end(terminal, (effect + " " + detail.get()).strip());
        }
        confirmation.require(terminal, effect);
    }

    /** Fails unless the user types the name. */
    void requireName(Terminal terminal, String effect, String name) {
        if (dryRun) {
            throw end(terminal, effect);
        }
        confirmation.requireName(terminal, effect, name);
    }

    private static DryRunEnd end(Terminal terminal, String effect) {
        terminal.result(Row.of("dryRun", true, "effect", effect), effect);
        terminal.note("Nothing was changed (--dry-run).");
        return new DryRunEnd();
    }
}
