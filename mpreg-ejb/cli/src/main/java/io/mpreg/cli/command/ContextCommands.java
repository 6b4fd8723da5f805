package io.mpreg.cli.command;

import io.mpreg.cli.connection.Connector;
import io.mpreg.cli.connection.Contexts;
import io.mpreg.cli.terminal.Row;
import io.mpreg.cli.terminal.Table;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** The verbs of {@code context}. */
@Command(name = "context", description = "Saved connection options.")
public final class ContextCommands extends BaseCommand {
    public ContextCommands(Connector connector) {
        super(connector);
    }

    @Command(description = "Saves --on, --user and the paths of the credential files under a name.")
    void add(@Parameters(paramLabel = "NAME") String name) {
        new Contexts(terminal).put(name, connector.options());
        terminal.result(
                Row.of("context", name),
                "Saved. Use it with --on " + name + ", or 'mpreg context use " + name + "'.");
    }

    @Command(description = "Makes a context the default.")
    void use(@Parameters(paramLabel = "NAME") String name) {
        new Contexts(terminal).use(name);
        terminal.result(Row.of("context", name), name + " is the default.");
    }

    @Command(aliases = "delete", description = "Removes a context.")
    void rm(@Parameters(paramLabel = "NAME") String name) {
        new Contexts(terminal).remove(name);
        terminal.result(Row.of("context", name), "Removed " + name + ".");
    }

    @Command(aliases = "list", description = "Lists contexts.")
    void ls() {
        Contexts contexts = new Contexts(terminal);
        List<?> items =
                contexts.names().stream()
                        .map(
                                name ->
                                        new Row(contexts.get(name))
                                                .with("context", name)
                                                .with(
                                                        "default",
                                                        contexts.defaultName()
                                                                .equals(Optional.of(name)))
                                                .fields())
                        .toList();
        terminal.table(
                Row.of("items", items), new Table().texts("context", "default", "url", "user"));
    }
}
