package io.mpreg.cli.command;

import static io.mpreg.cli.connection.RestClient.path;

import io.mpreg.cli.connection.Connector;
import io.mpreg.cli.terminal.Row;
import io.mpreg.cli.terminal.Table;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The verbs of {@code user}. */
@Command(name = "user", description = "Limits and blocks of users, until further notice.")
public final class UserCommands extends BaseCommand {
    private static final String REASON = "A note for other administrators.";

    public UserCommands(Connector connector) {
        super(connector);
    }

    @Command(aliases = "list", description = "Lists the limited and blocked users.")
    void ls(@Mixin ListOptions options) {
        terminal.table(
                options.list(rest(), "restrictions", Row.of()),
                new Table()
                        .texts("user")
                        .text("state", UserCommands::state)
                        .texts("by")
                        .time("since", "since")
                        .texts("reason"));
    }

    private static String state(Row restriction) {
        return restriction.text("kind").equals("block")
                ? "blocked"
                : "limited to " + restriction.text("perSecond") + "/s";
    }

    @Command(description = "Limits the requests of a user, on all nodes together.")
    void limit(
            @Parameters(index = "0", paramLabel = "USER") String user,
            @Parameters(index = "1", paramLabel = "PER_SECOND") long perSecond,
            @Option(names = "--reason", description = REASON) @Nullable String reason) {
        AccessReport.print(
                terminal,
                rest().send(
                                "PUT",
                                path("users", user, "limit"),
                                Row.of("perSecond", perSecond, "reason", reason)),
                "Limited " + user + " to " + perSecond + " requests a second.");
    }

    @Command(description = "Lifts the limit of a user.")
    void unlimit(@Parameters(paramLabel = "USER") String user) {
        AccessReport.print(
                terminal,
                rest().send("DELETE", path("users", user, "limit"), Row.of()),
                "Lifted the limit of " + user + ".");
    }

    @Command(description = "Ends the connections of a user, and refuses new ones and REST.")
    void block(
            @Parameters(paramLabel = "USER") String user,
            @Option(names = "--reason", description = REASON) @Nullable String reason,
            @Mixin Confirmation confirmation) {
        confirmation.require(
                terminal,
                "This ends all connections of "
                        + user
                        + ", and refuses the user on all nodes until 'mpreg user unblock'.");
        AccessReport.print(
                terminal,
                rest().send("PUT", path("users", user, "block"), Row.of("reason", reason)),
                "Blocked " + user + ".");
    }

    @Command(description = "Lifts the block of a user.")
    void unblock(@Parameters(paramLabel = "USER") String user) {
        AccessReport.print(
                terminal,
                rest().send("DELETE", path("users", user, "block"), Row.of()),
                "Unblocked " + user + ".");
    }
}
