package io.mpreg.ledger;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * An event at a change of stage.
 *
 * @param committed whether it comes just after the planning step's commit, or just before
 */
record Aim(Shot shot, boolean committed) {

    /** The events. */
    enum Shot {
        CANCELLATION,
        SIGNAL,
        KILL,
        REDEPLOYMENT
    }

    static final List<Aim> ALL =
            Stream.of(Shot.values())
                    .flatMap(shot -> Stream.of(new Aim(shot, false), new Aim(shot, true)))
                    .toList();

    @Override
    public String toString() {
        return shot.name().toLowerCase(Locale.ROOT)
                + (committed ? "_after" : "_before")
                + "_commit";
    }
}
