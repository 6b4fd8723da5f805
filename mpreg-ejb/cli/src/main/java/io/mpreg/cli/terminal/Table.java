package io.mpreg.cli.terminal;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;
import java.util.function.DoubleFunction;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * The columns of a table. Numbers align to the right; the widest text is cut to fit the terminal.
 */
public final class Table {
    private static final String GAP = "  ";
    private static final int NARROWEST = 8;

    private record Column(String title, boolean numeric, Function<Row, String> cell) {}

    private final List<Column> columns = new ArrayList<>();

    /** Adds text columns that are titled by their fields. */
    public Table texts(String... fields) {
        for (String field : fields) {
            text(field, row -> row.text(field));
        }
        return this;
    }

    /** Adds number columns that are titled by their fields. */
    public Table numbers(String... fields) {
        for (String field : fields) {
            number(field, field);
        }
        return this;
    }

    public Table text(String title, Function<Row, String> cell) {
        columns.add(new Column(title, false, cell));
        return this;
    }

    public Table time(String title, String field) {
        return text(
                title,
                row ->
                        row.text(field).isEmpty()
                                ? "-"
                                : Formats.time(Instant.parse(row.text(field))));
    }

    /** Adds a column of whole numbers that a double could round. */
    public Table digits(String field) {
        columns.add(new Column(field, true, row -> row.text(field)));
        return this;
    }

    public Table number(String title, String field) {
        return number(title, field, Formats::number);
    }

    public Table number(String title, String field, DoubleFunction<String> format) {
        columns.add(
                new Column(
                        title,
                        true,
                        row -> row.text(field).isEmpty() ? "-" : format.apply(row.number(field))));
        return this;
    }

    /** Returns the heading and one line for each row. */
    public List<String> lines(List<Row> rows, int width) {
        List<List<String>> cells = new ArrayList<>();
        cells.add(columns.stream().map(column -> column.title.toUpperCase(Locale.ROOT)).toList());
        rows.forEach(
                row ->
                        cells.add(
                                columns.stream()
                                        .map(column -> Formats.printable(column.cell.apply(row)))
                                        .toList()));
        int[] widths =
                IntStream.range(0, columns.size())
                        .map(
                                i ->
                                        cells.stream()
                                                .mapToInt(line -> length(line.get(i)))
                                                .max()
                                                .orElse(0))
                        .toArray();
        narrow(widths, width - GAP.length() * (widths.length - 1));
        return cells.stream().map(line -> line(line, widths)).toList();
    }

    private void narrow(int[] widths, int room) {
        for (int excess = IntStream.of(widths).sum() - room; excess > 0; excess--) {
            IntStream.range(0, widths.length)
                    .filter(i -> !columns.get(i).numeric && widths[i] > NARROWEST)
                    .boxed()
                    .max(Comparator.comparingInt(i -> widths[i]))
                    .ifPresent(widest -> widths[widest]--);
        }
    }

    private String line(List<String> cells, int[] widths) {
        StringJoiner line = new StringJoiner(GAP);
        for (int i = 0; i < widths.length; i++) {
            String cell = cut(cells.get(i), widths[i]);
            String padding = " ".repeat(widths[i] - length(cell));
            line.add(columns.get(i).numeric ? padding + cell : cell + padding);
        }
        return line.toString().stripTrailing();
    }

    /** Cuts a text to a width, and marks the cut. */
    public static String cut(String text, int width) {
        return length(text) <= width
                ? text
                : text.substring(0, text.offsetByCodePoints(0, width - 1)) + "…";
    }

    private static int length(String text) {
        return text.codePointCount(0, text.length());
    }
}
