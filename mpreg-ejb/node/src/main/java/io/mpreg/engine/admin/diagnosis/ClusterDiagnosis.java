package io.mpreg.engine.admin.diagnosis;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the causes in some facts. */
public final class ClusterDiagnosis {

    private ClusterDiagnosis() {}

    /** Returns the reports on each database, by its address or else by an application's name. */
    public static Map<String, List<Facts.Database>> databases(Facts facts) {
        return new DatabaseTrouble(facts).groups();
    }

    /** Returns the causes, those first that others may follow from. */
    public static List<Cause> of(Facts facts) {
        MissingNodes nodes = new MissingNodes(facts);
        Optional<Cause> ofNodes = nodes.cause();
        DatabaseTrouble databases = new DatabaseTrouble(facts);
        return Stream.of(
                        ofNodes.stream(),
                        nodes.isIsolated() ? Stream.<Cause>empty() : databases.outages(),
                        databases.locks())
                .flatMap(causes -> causes)
                .toList();
    }
}
