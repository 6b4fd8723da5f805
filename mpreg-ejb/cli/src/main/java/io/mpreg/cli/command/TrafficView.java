package io.mpreg.cli.command;

import io.mpreg.cli.terminal.Formats;
import io.mpreg.cli.terminal.Row;
import io.mpreg.cli.terminal.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The ways in which {@code top --by} groups the traffic. */
enum TrafficView {
    CLIENT,
    APPLICATION,
    USER,
    TOPIC;

    /** The lines of a screen that are no rows: two headings, two notes and the cursor's. */
    static final int OTHER_LINES = 5;

    /** The width from which the kinds of requests have columns. */
    private static final int WIDE = 120;

    /** Returns the path of the list in REST. */
    String path() {
        return "traffic/" + name().toLowerCase(Locale.ROOT) + "s";
    }

    /** Returns a page of the list as text. */
    List<String> lines(Row page, int width) {
        List<Row> rows = page.rows("items");
        List<String> lines = new ArrayList<>();
        lines.add(
                "Per second, over the last 5 to 10 s; "
                        + rows.size()
                        + " of "
                        + (long) page.number("total"));
        lines.addAll(table(width >= WIDE).lines(rows, width));
        if (page.number("errorPerSecond") > 0) {
            lines.add(
                    "Only the busiest are counted: a rate may be up to "
                            + Formats.number(page.number("errorPerSecond"))
                            + "/s too low.");
        }
        return lines;
    }

    private Table table(boolean wide) {
        return switch (this) {
            case CLIENT ->
                    rates(
                            new Table().text("client", TrafficView::client).texts("user", "node"),
                            wide);
            case APPLICATION ->
                    rates(
                            new Table()
                                    .text("application", row -> named(row, "application"))
                                    .number("open", "connections"),
                            wide);
            case USER ->
                    rates(
                            new Table()
                                    .text("user", row -> named(row, "user"))
                                    .number("open", "connections"),
                            wide);
            case TOPIC ->
                    new Table()
                            .texts("topic")
                            .number("published", "publicationsPerSecond")
                            .number("bytes", "bytesPerSecond", Formats::size)
                            .text("publisher", row -> client(row.row("publisher")))
                            .text("user", row -> row.row("publisher").text("user"));
        };
    }

    private static Table rates(Table names, boolean wide) {
        names.number("in", "messagesInPerSecond")
                .number("out", "messagesOutPerSecond")
                .number("bytes in", "bytesInPerSecond", Formats::size)
                .number("bytes out", "bytesOutPerSecond", Formats::size)
                .number("refused", "refusalsPerSecond");
        return wide
                ? names.number("pub", "publicationsPerSecond")
                        .number("send", "sendsPerSecond")
                        .number("call", "callsPerSecond")
                        .number("cache", "cacheRequestsPerSecond")
                        .number("connect", "connectsPerSecond")
                : names;
    }

    private static String named(Row row, String field) {
        return row.text(field).isEmpty() ? "(none)" : row.text(field);
    }

    private static String client(Row row) {
        return Stream.of("transport", "address", "application")
                .map(row::text)
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining(" "));
    }
}
