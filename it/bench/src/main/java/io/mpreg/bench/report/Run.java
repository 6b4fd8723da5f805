package io.mpreg.bench.report;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The output of one run of one workload, from its {@code RUN} line to its {@code END} line. */
public final class Run {

    public static final String OK = "ok";

    private final Line header;
    private final List<Line> lines = new ArrayList<>();
    private final Map<String, String> skipped = new LinkedHashMap<>();

    public Run(Line header) {
        this.header = header;
    }

    /** Returns an {@code END} line. */
    public static Line end(String workload, String outcome, Duration time) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("workload", workload);
        fields.put("outcome", outcome);
        fields.put("seconds", Math.round(time.toMillis() / 1e3));
        return new Line(Line.Kind.END, fields);
    }

    /** Adds a line. An {@code END} line replaces an earlier one. */
    public void add(Line line) {
        if (line.kind() == Line.Kind.END) {
            lines.removeAll(lines(Line.Kind.END));
        }
        lines.add(line);
    }

    void skip(String peer, String reason) {
        skipped.put(peer, reason);
    }

    public Line header() {
        return header;
    }

    public String workload() {
        return header.text("workload");
    }

    public boolean isQuick() {
        return Boolean.parseBoolean(header.text("quick"));
    }

    /** Returns the application server, which is empty for a run without one. */
    public String on() {
        return header.text("on");
    }

    public List<Line> lines(Line.Kind kind) {
        return lines.stream().filter(line -> line.kind() == kind).toList();
    }

    public String outcome() {
        return lines(Line.Kind.END).stream()
                .map(end -> end.text("outcome"))
                .findAny()
                .orElse("did not finish");
    }

    public boolean succeeded() {
        return outcome().equals(OK);
    }

    public long seconds() {
        return lines(Line.Kind.END).stream()
                .mapToLong(end -> Math.round(end.number("seconds")))
                .sum();
    }

    /** Returns the reasons for the peers that could not take part. */
    public Map<String, String> skipped() {
        return new LinkedHashMap<>(skipped);
    }

    /** Returns whether another run has the same workload, length, server and settings. */
    public boolean repeats(Run other) {
        return workload().equals(other.workload())
                && isQuick() == other.isQuick()
                && on().equals(other.on())
                && header.settings().equals(other.header.settings());
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder().append(header).append('\n');
        skipped.forEach((peer, reason) -> text.append(peer + " skipped: " + reason + "\n"));
        lines.forEach(line -> text.append(line).append('\n'));
        return text.toString();
    }
}
