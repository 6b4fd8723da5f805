package io.mpreg.cli.command;

import io.mpreg.api.ErrorCode;
import io.mpreg.cli.terminal.CommandFailure;
import io.mpreg.cli.terminal.Terminal;
import java.util.function.Predicate;
import picocli.CommandLine.Option;

/** The question before a change, and the option that skips it. */
final class Confirmation {
    @Option(
            names = {"-y", "--yes"},
            description = "Does not ask.")
    boolean yes;

    /** Returns whether the user has agreed to anything in advance. */
    boolean isSkipped() {
        return yes;
    }

    /** Fails unless the user agrees. */
    void require(Terminal terminal, String effect) {
        require(terminal, effect + " Continue? [y/N]", answer -> answer.matches("(?i)y|yes"));
    }

    private void require(Terminal terminal, String question, Predicate<String> agrees) {
        if (!yes
                && !agrees.test(
                        terminal.ask(question)
                                .orElseThrow(
                                        () ->
                                                CommandFailure.wrongUse(
                                                        "nothing was changed; add --yes where nobody can answer")))) {
            throw CommandFailure.of(ErrorCode.CANCELLED.id(), "nothing was changed");
        }
    }

    /** Fails unless the user types the name; for changes that cannot be undone. */
    void requireName(Terminal terminal, String effect, String name) {
        require(
                terminal,
                effect + " This cannot be undone. Type " + name + " to continue:",
                name::equals);
    }
}
