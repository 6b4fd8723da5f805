package io.mpreg.bench.page;

import io.mpreg.bench.report.Line;
import io.mpreg.bench.report.Run;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** An SVG bar chart with a panel for each figure. Axes are linear and begin at zero. */
final class Plot {

    private static final int WIDTH = 800;
    private static final int MARGIN = 24;
    private static final int LEFT = 220;
    private static final int AXIS = 480;
    private static final int ROW = 26;
    private static final int BAR = 18;
    private static final int MOST_TICKS = 6;

    /**
     * The frame. It has a background of its own, because a page may not follow the reader's scheme.
     */
    private static final String DOCUMENT =
            """
            <svg xmlns="http://www.w3.org/2000/svg" width="%1$s" height="%2$s" viewBox="0 0 %1$s %2$s" role="img">
            <title>%3$s</title>
            <style>
            text { font: 13px system-ui, "Segoe UI", Helvetica, Arial, sans-serif; fill: #1f2328 }
            .title { font-size: 15px; font-weight: 600 } .own { font-weight: 600 }
            .note { font-size: 11px; fill: #59636e } .card { fill: #fff; stroke: #d1d9e0 }
            .grid { stroke: #e6eaef } .range { stroke: #1f2328; fill: none }
            .mpreg { fill: #3b82f6 } .wildfly { fill: #14b8a6 } .peer { fill: #b6bfc9 }
            @media (prefers-color-scheme: dark) {
              text { fill: #e6edf3 } .note { fill: #9198a1 } .card { fill: #0d1117; stroke: #3d444d }
              .grid { stroke: #262c36 } .range { stroke: #e6edf3 } .peer { fill: #57606a }
            }
            </style>
            <rect class="card" x="0.5" y="0.5" width="%4$s" height="%5$s" rx="8"/>
            %6$s</svg>
            """;

    private final StringBuilder body = new StringBuilder();
    private int y;

    private record Bar(String label, String style, Line result) {}

    private Plot() {}

    static String of(List<Figure> figures) {
        Plot plot = new Plot();
        figures.forEach(plot::panel);
        plot.text(
                "note",
                "start",
                MARGIN,
                plot.y + 22,
                "Bar: median of the rounds. Line: lowest to highest round.");
        int height = plot.y + 40;
        return DOCUMENT.formatted(
                WIDTH, height, escaped(title(figures)), WIDTH - 1, height - 1, plot.body);
    }

    static String title(List<Figure> figures) {
        return figures.stream()
                .map(figure -> figure.spec().title())
                .collect(Collectors.joining("; "));
    }

    private void panel(Figure figure) {
        List<Bar> bars = bars(figure);
        text("title", "start", MARGIN, y + 34, figure.spec().title());
        text(
                "note",
                "end",
                WIDTH - MARGIN,
                y + 34,
                bars.get(0).result().isRate() ? "more is better" : "less is better");
        y += 48;
        double most =
                bars.stream()
                        .mapToDouble(bar -> bar.result().max())
                        .filter(max -> max > 0)
                        .max()
                        .orElse(1);
        double step = step(most);
        int ticks = (int) Math.ceil(most / step);
        int height = bars.size() * ROW;
        for (int tick = 0; tick <= ticks; tick++) {
            int x = LEFT + AXIS * tick / ticks;
            element("<path class=\"grid\" d=\"M%s %sv%s\"/>", x, y, height);
            text("note", "middle", x, y + height + 15, Quantities.scaled(tick * step));
        }
        for (Bar bar : bars) {
            bar(bar, AXIS / (ticks * step));
            y += ROW;
        }
        y += 20;
    }

    /* The best subject comes first. */
    private static List<Bar> bars(Figure figure) {
        List<Bar> bars = new ArrayList<>();
        for (Run run : figure.runs()) {
            bars.add(
                    figure.isOnWildFly(run)
                            ? new Bar("MPREG on WildFly", "wildfly", figure.own(run))
                            : new Bar(
                                    figure.hasServer() ? "MPREG on Liberty" : "MPREG",
                                    "mpreg",
                                    figure.own(run)));
        }
        figure.peers().forEach(peer -> bars.add(new Bar(figure.label(peer), "peer", peer)));
        bars.sort(
                Comparator.comparingDouble(
                        bar -> bar.result().median() * (bar.result().isRate() ? -1 : 1)));
        return bars;
    }

    private void bar(Bar bar, double scale) {
        Line result = bar.result();
        String style = result.peer().isEmpty() ? "own" : "other";
        int middle = y + ROW / 2;
        long from = LEFT + Math.round(result.min() * scale);
        long to = LEFT + Math.round(result.max() * scale);
        text(style, "end", LEFT - 10, middle + 4, bar.label());
        element(
                "<rect class=\"%s\" x=\"%s\" y=\"%s\" width=\"%.1f\" height=\"%s\" rx=\"2\"/>",
                bar.style(), LEFT, middle - BAR / 2, result.median() * scale, BAR);
        element("<path class=\"range\" d=\"M%s %sv8m0 -4H%sm0 -4v8\"/>", from, middle - 4, to);
        text(style, "start", to + 8, middle + 4, Quantities.of(result));
    }

    /* Returns 1, 2 or 5 times a power of ten. */
    private static double step(double most) {
        double power = StrictMath.pow(10, Math.floor(StrictMath.log10(most / MOST_TICKS)));
        return power
                * Stream.of(1, 2, 5)
                        .filter(factor -> factor * power * MOST_TICKS >= most)
                        .findFirst()
                        .orElse(10);
    }

    private void text(String style, String anchor, long x, int baseline, String text) {
        element(
                "<text class=\"%s\" text-anchor=\"%s\" x=\"%s\" y=\"%s\">%s</text>",
                style, anchor, x, baseline, escaped(text));
    }

    private void element(String format, Object... values) {
        body.append(String.format(Locale.ROOT, format, values)).append('\n');
    }

    private static String escaped(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;");
    }
}
