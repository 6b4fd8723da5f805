package io.mpreg.cli.command;

import io.mpreg.api.ErrorCode;
import io.mpreg.cli.connection.RestClient;
import io.mpreg.cli.terminal.CommandFailure;
import io.mpreg.cli.terminal.Formats;
import io.mpreg.cli.terminal.Row;

/** The words of a dry run about a transaction that an operator is about to decide. */
record UndecidedWork(RestClient rest, String transaction) {

    /** Returns a sentence on what it has prepared, from the list of branches or transactions. */
    String prepared(String list) {
        Row found = find(list);
        return "%s has prepared it on %s, for %s."
                .formatted(found.text("application"), found.text("node"), found.text("targets"));
    }

    /** Returns a sentence on what it holds of a queue. */
    String held(String queue) {
        Row found = find(RestClient.path("queues", queue, "holds"));
        return "It holds " + Formats.count((long) found.number("messages"), "message") + ".";
    }

    private Row find(String list) {
        return rest.list(list, Row.of(), Integer.MAX_VALUE).rows("items").stream()
                .filter(one -> one.text("transaction").equalsIgnoreCase(transaction))
                .findAny()
                .orElseThrow(
                        () ->
                                CommandFailure.of(
                                        ErrorCode.NOT_FOUND.id(),
                                        "no node that answers lists transaction " + transaction));
    }
}
