package io.mpreg.engine.cluster.spi;

import java.util.concurrent.CompletableFuture;

/**
 * The port to the table that the nodes of a pair share. An id has at most 128 characters, and no
 * number is negative.
 *
 * <p><b>Threads.</b> Thread-safe. No method blocks, and a future may complete on any thread.
 *
 * <p><b>Failure.</b> The message of a failure is shown to operators, so it names cause and remedy.
 * A statement that has failed may still take effect. The vote sends further statements while one
 * hangs, so the table must bound those that wait.
 */
public interface VoteTable {
    /** The committed content of a row. */
    record Row(long turn, long holder) {
        /** The content of a row that does not exist. */
        public static final Row NONE = new Row(0, 0);
    }

    /**
     * Writes a row if its turn is lower than the given one, in one atomic step, and returns the
     * committed row, whose turn is at least that high. So the turn 0 only reads.
     */
    CompletableFuture<Row> raise(String id, long turn, long holder);

    /** Deletes a row if it exists. */
    CompletableFuture<Void> delete(String id);
}
