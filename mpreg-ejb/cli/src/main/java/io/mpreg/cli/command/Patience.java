package io.mpreg.cli.command;

import io.mpreg.api.ErrorCode;
import io.mpreg.cli.terminal.CommandFailure;
import io.mpreg.cli.terminal.Row;
import io.mpreg.cli.terminal.Terminal;
import java.time.Duration;
import java.util.function.Function;
import java.util.function.Supplier;
import picocli.CommandLine.Option;

/** The wait for a change that the cluster finishes by itself, and the option that limits it. */
final class Patience {

    private static final long POLL_MS = 250;

    @Option(
            names = "--wait",
            paramLabel = "TIME",
            description = "How long to wait; 10m by default.")
    Duration timeout = Duration.ofMinutes(10);

    /**
     * Polls until nothing is pending, and tells the user whenever that changes.
     *
     * @param pending returns what a state still waits for; empty at the end
     * @param remedy ends the error if the time runs out
     */
    Row await(
            Terminal terminal,
            Row first,
            Supplier<Row> next,
            Function<Row, String> pending,
            String remedy)
            throws InterruptedException {
        long began = System.nanoTime();
        String told = "";
        Row state = first;
        for (String waits = pending.apply(state); !waits.isEmpty(); waits = pending.apply(state)) {
            if (Duration.ofNanos(System.nanoTime() - began).compareTo(timeout) >= 0) {
                throw CommandFailure.of(
                        ErrorCode.TIMED_OUT.id(), "still waiting: " + waits + ". " + remedy);
            }
            if (!waits.equals(told)) {
                terminal.note("Waiting: " + waits);
                told = waits;
            }
            Thread.sleep(POLL_MS);
            try {
                state = next.get();
            } catch (CommandFailure e) {
                if (!e.isOutage()) {
                    throw e;
                }
            }
        }
        return state;
    }
}
