package io.mpreg.cli.command;

import io.mpreg.api.ErrorCode;
import io.mpreg.cli.connection.Connector;
import io.mpreg.cli.connection.RestClient;
import io.mpreg.cli.terminal.CommandFailure;
import io.mpreg.cli.terminal.Formats;
import io.mpreg.cli.terminal.Row;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The verb {@code end} of {@code session}. */
@Command(name = "end", description = "Closes one connection, or all of a user, on any node.")
final class EndSessionCommand extends BaseCommand implements Runnable {
    @Parameters(arity = "0..1", paramLabel = "SESSION")
    String session = "";

    @Option(names = "--of", paramLabel = "USER", description = "All sessions of this user.")
    String user = "";

    @Option(names = "--reason", description = "A text that the clients get.")
    @Nullable String reason;

    EndSessionCommand(Connector connector) {
        super(connector);
    }

    @Override
    public void run() {
        if (session.isEmpty() == user.isEmpty()) {
            throw CommandFailure.wrongUse("give either a session, or --of with a user");
        }
        String path =
                user.isEmpty()
                        ? RestClient.path("sessions", session)
                        : RestClient.withQuery("sessions", Row.of("user", user));
        Row reply =
                rest().send(
                                "DELETE",
                                RestClient.withQuery(path, Row.of("reason", reason)),
                                Row.of());
        terminal.result(
                reply, "Ended " + Formats.count((long) reply.number("ended"), "session") + ".");
        if (!user.isEmpty() && !reply.texts("unanswered").isEmpty()) {
            throw CommandFailure.of(
                    ErrorCode.UNAVAILABLE.id(),
                    user
                            + " may still have sessions on "
                            + reply.text("unanswered")
                            + "; try again");
        }
    }
}
