package io.mpreg.it.compatibility.twin.program;

import io.mpreg.test.ClusterNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * A fault that begins after the steps of round {@code from}, and ends after those of {@code to}.
 */
record Fault(Kind kind, String node, int from, int to) {

    enum Kind {
        RESTART,
        CRASH_AND_RESTART,
        ROLLING_RESTART,
        STOPPED,
        KILLED,
        CUT_OFF,
        DEPLOYED_WITHOUT_RECEIVERS,
        SUSPENDED_FOR_25_HOURS,
        DATABASE_AWAY
    }

    /** Chooses faults that follow each other. */
    static List<Fault> choose(Dice dice, int members) {
        List<Kind> kinds = new ArrayList<>(List.of(Kind.values()));
        // A node that is gone without notice has the most effects.
        kinds.addAll(List.of(Kind.KILLED, Kind.CUT_OFF, Kind.CUT_OFF));
        kinds.removeIf(
                kind ->
                        switch (kind) {
                            case DATABASE_AWAY -> false;
                            case RESTART, CRASH_AND_RESTART, DEPLOYED_WITHOUT_RECEIVERS ->
                                    members == 0;
                            case SUSPENDED_FOR_25_HOURS -> members != 1;
                            case ROLLING_RESTART, STOPPED, KILLED -> members < 2;
                            // Either node of a pair may be the one that goes on.
                            case CUT_OFF -> members < 3;
                        });
        List<Fault> faults = new ArrayList<>();
        for (int from = dice.between(1, 2); from < Setup.LAST_ROUND - 1 && faults.size() < 2; ) {
            Kind kind = dice.oneOf(kinds);
            int to =
                    switch (kind) {
                        case RESTART, CRASH_AND_RESTART, ROLLING_RESTART, SUSPENDED_FOR_25_HOURS ->
                                from;
                        default -> Math.min(from + dice.between(1, 2), Setup.LAST_ROUND - 1);
                    };
            faults.add(new Fault(kind, dice.oneOf(Setup.nodes(members)), from, to));
            from = to + dice.between(1, 2);
        }
        return faults;
    }

    boolean lastsIn(int round) {
        return from < round && round <= to;
    }

    boolean removes(String id, int round) {
        return node.equals(id)
                && lastsIn(round)
                && (kind == Kind.STOPPED || kind == Kind.KILLED || kind == Kind.CUT_OFF);
    }

    void begin(Stage stage) {
        switch (kind) {
            case RESTART, STOPPED -> stage.cluster().node(node).stop();
            case CRASH_AND_RESTART, KILLED -> stage.cluster().node(node).kill();
            case ROLLING_RESTART -> stage.cluster().nodes().forEach(ClusterNode::restart);
            case CUT_OFF -> stage.cluster().node(node).isolate();
            case DEPLOYED_WITHOUT_RECEIVERS -> stage.deploy(node, false);
            case SUSPENDED_FOR_25_HOURS -> stage.cluster().skip(Duration.ofHours(25));
            case DATABASE_AWAY -> stage.database().setAway(true);
        }
    }

    void end(Stage stage) {
        switch (kind) {
            case ROLLING_RESTART, SUSPENDED_FOR_25_HOURS -> {}
            case CUT_OFF -> stage.cluster().heal();
            case DATABASE_AWAY -> stage.database().setAway(false);
            default -> stage.deploy(node, true);
        }
    }

    @Override
    public String toString() {
        return kind == Kind.ROLLING_RESTART || kind == Kind.DATABASE_AWAY
                ? kind.name()
                : kind + " " + node;
    }
}
