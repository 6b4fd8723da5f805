package io.mpreg.cli.command;

import io.mpreg.api.ErrorCode;
import io.mpreg.cli.connection.Connector;
import io.mpreg.cli.connection.RestClient;
import io.mpreg.cli.terminal.CommandFailure;
import io.mpreg.cli.terminal.Row;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The verb {@code drain} of {@code node}. */
@Command(
        name = "drain",
        description = "Moves clients, queues and leaders off a node, and waits until it may stop.")
final class DrainCommand extends BaseCommand implements Callable<Integer> {

    @Parameters(paramLabel = "NODE")
    String node = "";

    @Mixin Confirmation confirmation = new Confirmation();
    @Mixin Patience patience = new Patience();

    DrainCommand(Connector connector) {
        super(connector);
    }

    @Override
    public Integer call() throws InterruptedException {
        String path = RestClient.path("nodes", node, "drain");
        confirmation.require(
                terminal,
                "The clients of " + node + " are disconnected, and it takes no new ones.");
        Row drained =
                patience.await(
                        terminal,
                        rest().send("POST", path, Row.of()),
                        () -> rest().get(path),
                        state -> String.join("; ", state.texts("waitsFor")),
                        "The drain goes on until 'mpreg node resume " + node + "'");
        if (!Boolean.TRUE.equals(drained.fields().get("safe"))) {
            throw CommandFailure.of(
                    ErrorCode.CANCELLED.id(),
                    "node '" + node + "' was resumed or restarted meanwhile");
        }
        List<String> lines = new ArrayList<>(List.of(node + " is drained, and may stop."));
        if (!drained.texts("stays").isEmpty()) {
            lines.add("Its own queues cannot move, and have messages: " + drained.text("stays"));
        }
        terminal.result(drained, lines);
        return 0;
    }

    /** The verb {@code resume} of {@code node}. */
    @Command(
            name = "resume",
            description =
                    "Ends the drain of a node, and releases what it holds back of an old data folder.")
    static final class Resume extends BaseCommand implements Runnable {
        @Parameters(paramLabel = "NODE")
        String node = "";

        Resume(Connector connector) {
            super(connector);
        }

        @Override
        public void run() {
            terminal.result(
                    rest().send("DELETE", RestClient.path("nodes", node, "drain"), Row.of()),
                    node
                            + " takes clients and queues; 'mpreg replica rebalance' gives it leaders.");
        }
    }
}
