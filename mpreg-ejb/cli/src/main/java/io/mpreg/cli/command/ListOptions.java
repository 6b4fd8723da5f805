package io.mpreg.cli.command;

import io.mpreg.cli.connection.RestClient;
import io.mpreg.cli.terminal.Row;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of a list that the node filters and sorts. */
final class ListOptions {
    @Option(names = "--filter", description = "A part of any text, or a pattern for the name.")
    @Nullable String filter;

    @Option(
            names = "--sort",
            paramLabel = "FIELD",
            description = "A field of the JSON form; --sort=-FIELD descends.")
    @Nullable String sort;

    @Option(names = "--limit", description = "The greatest number of rows.")
    int limit = Integer.MAX_VALUE;

    /** Reads a list with these options, and with further parameters. */
    Row list(RestClient rest, String path, Row parameters) {
        return rest.list(RestClient.withQuery(path, parameters), query(), limit);
    }

    Row query() {
        return Row.of("filter", filter, "sort", sort);
    }
}
