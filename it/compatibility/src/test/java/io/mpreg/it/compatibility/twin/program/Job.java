package io.mpreg.it.compatibility.twin.program;

import java.util.List;

/** A payload that tells each of its receivers what to do. */
public record Job(String id, Conduct conduct) {

    /** The conduct of a receiver, after it has written a row. */
    public enum Conduct {
        WORKS,
        /** Sends to the queue {@code forwarded}. */
        FORWARDS,
        FORWARDS_AND_FAILS_ONCE,
        /** Throws a checked exception. */
        FAILS_TWICE,
        FAILS_ALWAYS,
        REFUSES,
        FAILS_ONCE_THEN_REFUSES,
        /** Runs a statement that commits its transaction. */
        TRUNCATES_AND_FAILS_ONCE,
        /** Blocks in its first try until the next round. */
        IS_SLOW_ONCE
    }

    private static final List<Conduct> TROUBLE =
            List.of(
                    Conduct.FORWARDS_AND_FAILS_ONCE,
                    Conduct.FAILS_TWICE,
                    Conduct.FAILS_ALWAYS,
                    Conduct.REFUSES);

    /** Returns a job that works, or with some probability has a usual kind of trouble. */
    public static Job choose(Dice dice, String id, int troublePercent) {
        return new Job(
                id,
                dice.chance(troublePercent)
                        ? dice.oneOf(TROUBLE)
                        : dice.oneOf(Conduct.WORKS, Conduct.WORKS, Conduct.FORWARDS));
    }

    @Override
    public String toString() {
        return id + "(" + conduct + ")";
    }
}
