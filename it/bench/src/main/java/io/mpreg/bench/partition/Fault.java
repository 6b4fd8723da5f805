package io.mpreg.bench.partition;

import io.mpreg.bench.UsageException;
import java.util.Locale;
import java.util.stream.Stream;

/** A fault that strikes one node. */
enum Fault {
    /** The process ends at once. */
    KILL,
    /** The server stops in order. */
    STOP,
    /** The process is suspended. */
    PAUSE,
    /** The node neither sends nor receives. */
    CUT,
    /** The node receives, but cannot send. */
    CUT_OUT,
    /** The node sends, but cannot receive. */
    CUT_IN,
    /** The node loses one other node, and both still reach the third. */
    CUT_PAIR;

    /** Returns whether clients still reach the node. */
    boolean keepsServing() {
        return this != KILL && this != STOP && this != PAUSE;
    }

    String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    static Fault of(String label) {
        return Stream.of(values())
                .filter(fault -> fault.label().equalsIgnoreCase(label.strip()))
                .findFirst()
                .orElseThrow(
                        () ->
                                new UsageException(
                                        "--set faults takes some of "
                                                + Stream.of(values()).map(Fault::label).toList()
                                                + ", not '"
                                                + label
                                                + "'"));
    }
}
