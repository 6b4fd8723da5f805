package io.mpreg.faults.rig;

import io.mpreg.bench.Options;
import io.mpreg.bench.UsageException;
import java.util.List;
import java.util.Locale;

/** A fault that strikes one node. */
public enum Fault {
    /** The process ends at once. */
    KILL,
    /** The server stops in order. */
    STOP,
    /** The process is suspended. */
    PAUSE,
    /** The process ends at once, and its data folder is emptied. */
    WIPE,
    /** The node neither sends nor receives. */
    CUT,
    /** The node receives, but cannot send. */
    CUT_OUT,
    /** The node sends, but cannot receive. */
    CUT_IN,
    /** The node loses the next node, and both still reach the others. */
    CUT_PAIR,
    /** The whole cluster loses its link to the federated one. */
    CUT_LINK,
    /** A flipped bit or a short file in a replicated store of a running node. */
    DAMAGE,
    /** The same in a killed node. */
    DAMAGE_DOWN,
    /** A kill, and copies of the replicated stores from some seconds before. */
    OLD_COPY;

    /** Returns whether the node has to be started again. */
    public boolean endsProcess() {
        return this == KILL
                || this == STOP
                || this == WIPE
                || this == DAMAGE_DOWN
                || this == OLD_COPY;
    }

    /** Returns whether clients still reach the node. */
    public boolean keepsServing() {
        return !endsProcess() && this != PAUSE;
    }

    /** Returns whether a rig can have this fault and recover from it. */
    public boolean fits(RigPlan plan) {
        return switch (this) {
            case KILL, STOP, PAUSE -> true;
            case WIPE, CUT, CUT_OUT, CUT_IN -> plan.nodes() > 1;
            case CUT_PAIR -> plan.nodes() > 2;
            case DAMAGE, DAMAGE_DOWN, OLD_COPY -> plan.replicas() > 1;
            case CUT_LINK -> plan.federated();
        };
    }

    public String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns the faults of a list of labels, which must be among the possible ones. */
    public static List<Fault> parse(String labels, List<Fault> possible) {
        List<String> known = possible.stream().map(Fault::label).toList();
        List<String> chosen = Options.names(labels);
        if (!known.containsAll(chosen)) {
            throw new UsageException(
                    "--set faults takes some of " + known + " here, not '" + labels + "'");
        }
        return chosen.stream().map(label -> possible.get(known.indexOf(label))).toList();
    }
}
