package io.mpreg.cli.command;

import io.mpreg.cli.connection.RestClient;
import io.mpreg.cli.terminal.CommandFailure;
import io.mpreg.cli.terminal.Row;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The causes with which {@code mpreg check} leads, and the alerts that fold beneath them. */
record CheckCauses(List<Row> causes, List<Row> alerts) {

    static final CheckCauses NONE = new CheckCauses(List.of(), List.of());

    private static final int MAX_ALERTS = 500;

    /** Asks for the causes. A node of 0.5.0 has none. */
    static CheckCauses of(RestClient rest) {
        try {
            List<Row> causes = rest.get("diagnosis").rows("causes");
            return new CheckCauses(
                    causes,
                    causes.isEmpty()
                            ? List.of()
                            : rest.list("alerts", Row.of("sort", "severity"), MAX_ALERTS)
                                    .rows("items"));
        } catch (CommandFailure leavesTheVerdictAsItIs) {
            return NONE;
        }
    }

    /** Returns whether the node lacks a majority, and so knows little of the others. */
    boolean lacksMajority() {
        return causes.stream().anyMatch(one -> one.text("cause").equals("NO_MAJORITY"));
    }

    /** Returns the causes in words, followed by the alerts that none explains. */
    String text() {
        List<Row> others = alerts.stream().filter(alert -> !isSymptom(alert)).toList();
        return words()
                + (others.isEmpty() ? "" : " Also: " + MonitorCommands.reasons(Row.of(), others));
    }

    /** Returns the causes in words, followed by the reasons of a check that knows no causes. */
    String before(String reasons) {
        return words() + " Alerts: " + reasons;
    }

    private String words() {
        return causes.stream()
                .flatMap(one -> Stream.of("summary", "effect", "remedy").map(one::text))
                .collect(Collectors.joining(" "));
    }

    /** Returns the line that counts the symptoms, if there are any. */
    List<String> symptoms() {
        String counts =
                alerts.stream()
                        .filter(this::isSymptom)
                        .collect(
                                Collectors.groupingBy(
                                        alert -> alert.text("alert"), Collectors.counting()))
                        .entrySet()
                        .stream()
                        .map(
                                one ->
                                        one.getKey()
                                                + (one.getValue() > 1 ? " x" + one.getValue() : ""))
                        .sorted()
                        .collect(Collectors.joining(", "));
        return counts.isEmpty()
                ? List.of()
                : List.of("Symptoms, which 'mpreg alert ls' shows: " + counts + ".");
    }

    private boolean isSymptom(Row alert) {
        return causes.stream()
                .flatMap(cause -> cause.rows("explains").stream())
                .anyMatch(
                        symptom ->
                                symptom.text("alert").equals(alert.text("alert"))
                                        && alert.text("subject")
                                                .startsWith(symptom.text("subject")));
    }
}
