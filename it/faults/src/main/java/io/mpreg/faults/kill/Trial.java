package io.mpreg.faults.kill;

import java.io.IOException;
import java.util.Random;

/** A series of starts and kills of one target. */
final class Trial {

    private final KillTarget victim;
    private final Random random;
    private final MessageAudit books = new MessageAudit();

    Trial(KillTarget victim, Random random) {
        this.victim = victim;
        this.random = random;
    }

    MessageAudit books() {
        return books;
    }

    /** Runs the target once and checks it against the confirmations of earlier runs. */
    Verdict round() throws Exception {
        books.begin();
        String failure = "";
        try {
            victim.live(books, random);
        } catch (IOException e) {
            failure = String.valueOf(e.getMessage());
        }
        boolean recovered = books.isRecovered();
        return new Verdict(
                recovered,
                books.found(),
                recovered ? books.lost() : 0,
                books.returned(),
                books.unknown(),
                failure);
    }

    /**
     * The findings after one start.
     *
     * @param recovered whether all recovered messages were delivered before the kill
     * @param found delivered messages
     * @param lost confirmed messages that were not delivered
     * @param returned messages delivered after a confirmed acknowledgement
     * @param unknown messages that were never sent
     * @param failure the reason for a failed start, or empty
     */
    record Verdict(
            boolean recovered, int found, int lost, int returned, int unknown, String failure) {}
}
