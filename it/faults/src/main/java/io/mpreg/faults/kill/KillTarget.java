package io.mpreg.faults.kill;

import java.util.Random;

/** A node that is started over the same data again and again, works, and is killed. */
interface KillTarget {

    /**
     * Starts the node and kills it at a random moment.
     *
     * @throws java.io.IOException if the node does not start
     */
    void live(MessageAudit books, Random random) throws Exception;
}
