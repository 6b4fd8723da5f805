package io.mpreg.cli.command;

import static io.mpreg.cli.connection.RestClient.path;

import io.mpreg.cli.connection.Connector;
import io.mpreg.cli.terminal.Row;
import io.mpreg.cli.terminal.Table;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The verbs of {@code counter}. */
@Command(name = "counter", description = "Counters, which give no value twice.")
public final class CounterCommands extends BaseCommand {
    public CounterCommands(Connector connector) {
        super(connector);
    }

    @Command(aliases = "list", description = "Lists counters.")
    void ls(@Mixin ListOptions options) {
        terminal.table(
                options.list(rest(), "counters", Row.of()),
                new Table().texts("counter").digits("value"));
    }

    @Command(description = "Prints the value of a counter; 0 if it does not exist.")
    void get(@Parameters(paramLabel = "COUNTER") String counter) {
        print(rest().get(path("counters", counter)));
    }

    @Command(description = "Adds to a counter, and prints the new value.")
    void add(
            @Parameters(index = "0", paramLabel = "COUNTER") String counter,
            @Parameters(
                            index = "1",
                            arity = "0..1",
                            paramLabel = "AMOUNT",
                            defaultValue = "1",
                            description = "Default: 1.")
                    long amount) {
        Row body = Row.of("by", positive("AMOUNT", amount));
        print(rest().send("POST", path("counters", counter, "add"), body));
    }

    @Command(aliases = "delete", description = "Removes a counter, which then begins at 0 again.")
    void rm(
            @Parameters(paramLabel = "COUNTER") String counter,
            @Mixin LossConfirmation confirmation) {
        String value = rest().get(path("counters", counter)).text("value");
        confirmation.requireName(
                terminal,
                "This removes "
                        + counter
                        + ", which will give its values up to "
                        + value
                        + " again.",
                counter);
        terminal.result(
                rest().send("DELETE", path("counters", counter), Row.of()),
                "Removed " + counter + ".");
    }

    private void print(Row counter) {
        terminal.result(counter, counter.text("value"));
    }
}
