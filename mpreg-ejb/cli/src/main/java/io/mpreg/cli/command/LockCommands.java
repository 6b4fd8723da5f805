package io.mpreg.cli.command;

import static io.mpreg.cli.connection.RestClient.path;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.lock.FencedLock;
import io.mpreg.api.lock.LockSpec;
import io.mpreg.cli.connection.Connector;
import io.mpreg.cli.terminal.CommandFailure;
import io.mpreg.cli.terminal.Row;
import io.mpreg.cli.terminal.Table;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The verbs of {@code lock}. */
@Command(name = "lock", description = "Locks, which have one holder in the cluster.")
public final class LockCommands extends BaseCommand {
    @Spec @Nullable CommandSpec spec;

    public LockCommands(Connector connector) {
        super(connector);
    }

    @Command(aliases = "list", description = "Lists the locks that are held.")
    void ls(@Mixin ListOptions options) {
        terminal.table(
                options.list(rest(), "locks", Row.of()),
                new Table().texts("lock", "holder", "node").digits("fence").numbers("waiting"));
    }

    @Command(description = "Takes a lock from its holder. It is free when its lease ends.")
    void revoke(@Parameters(paramLabel = "LOCK") String lock, @Mixin Confirmation confirmation) {
        Row held = rest().get(path("locks", lock));
        confirmation.require(terminal, "This takes " + lock + " from " + held.text("holder") + ".");
        terminal.result(
                rest().send("POST", path("locks", lock, "revoke"), Row.of()),
                "Revoked " + lock + "; it is free when its lease ends.");
    }

    @Command(
            showEndOfOptionsDelimiterInUsageHelp = true,
            description =
                    "Runs a command under a lock, and ends with its exit code. The command gets"
                            + " $MPREG_LOCK and $MPREG_FENCE, and is stopped if the lock is lost.")
    int run(
            @Parameters(index = "0", paramLabel = "LOCK") String name,
            @Parameters(index = "1..*", arity = "1..*", paramLabel = "COMMAND")
                    List<String> command,
            @Option(
                            names = "--wait",
                            paramLabel = "DURATION",
                            description = "The time to wait for the lock. Default: none.")
                    @Nullable Duration wait,
            @Option(
                            names = "--ttl",
                            paramLabel = "DURATION",
                            defaultValue = "10s",
                            description =
                                    "The time for which the lock outlasts its last renewal."
                                            + " Default: 10s.")
                    Duration ttl) {
        checkDelimited(command);
        LockSpec wanted = new LockSpec(name, ttl, wait == null ? Duration.ZERO : wait);
        FencedLock lock = client().locks().tryAcquire(wanted).orElseThrow(() -> taken(name));
        return new LockedProcess(lock, ttl).run(command);
    }

    /* Otherwise an option of the command, such as --user, would be taken away from it. */
    private void checkDelimited(List<String> command) {
        List<String> all =
                Objects.requireNonNull(spec).commandLine().getParseResult().originalArgs();
        int delimiter = all.indexOf("--");
        if (delimiter < 0 || all.size() - delimiter <= command.size()) {
            throw CommandFailure.wrongUse("put -- before the command");
        }
    }

    private static CommandFailure taken(String lock) {
        return CommandFailure.of(
                ErrorCode.CONFLICT.id(),
                "lock '"
                        + lock
                        + "' is taken, so the command did not run; --wait waits for it, and"
                        + " 'mpreg lock ls' names its holder");
    }
}
