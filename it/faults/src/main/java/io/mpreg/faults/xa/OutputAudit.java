package io.mpreg.faults.xa;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The comparison of the inputs with what the bean has made of them. A row and an output are the
 * name of their input, a blank, and the id of the run that made them.
 */
record OutputAudit(Set<String> inputs, List<String> rows, List<String> outputs) {

    /** Returns the first column of a query's result. */
    static List<String> column(Connection database, String query) throws SQLException {
        List<String> values = new ArrayList<>();
        try (Statement statement = database.createStatement();
                ResultSet result = statement.executeQuery(query)) {
            while (result.next()) {
                values.add(result.getString(1));
            }
        }
        return values;
    }

    /** Counts each kind of fault. */
    Map<String, Long> faults() {
        Map<String, Long> faults = new LinkedHashMap<>();
        count("row", rows, faults);
        count("output", outputs, faults);
        Set<String> runs = new HashSet<>(rows);
        faults.put(
                "outputs_of_a_run_without_row",
                outputs.stream().filter(run -> !runs.contains(run)).count());
        return faults;
    }

    private void count(String kind, List<String> made, Map<String, Long> faults) {
        Set<String> served =
                made.stream().map(run -> run.split(" ")[0]).collect(Collectors.toSet());
        faults.put(
                "inputs_without_" + kind,
                inputs.stream().filter(input -> !served.contains(input)).count());
        faults.put(
                "surplus_" + kind + "s",
                made.size() - served.stream().filter(inputs::contains).count());
    }
}
