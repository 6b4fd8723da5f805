package io.mpreg.concurrent;

/**
 * Long work that gives its thread back between bounded steps, so that other tasks of the same
 * executor get their turn.
 *
 * <p>An executor that runs tasks on the calling thread is fine: the steps follow each other in a
 * loop and do not nest.
 *
 * <p><b>Threads.</b> Steps run one after the other, each on any thread of the executor, and see
 * what earlier ones wrote. The caller must not start the work twice.
 */
public interface CooperativeTask extends Runnable {

    /**
     * Does a bounded part of the work.
     *
     * @return whether there is more to do
     */
    boolean step();

    /**
     * Submits the rest of the work to the executor. Called after each step but the last.
     *
     * @return false if the executor refuses; this method must then dispose of the remaining work
     */
    boolean resume(Runnable rest);

    /** Works until nothing is left or the thread is given back. */
    @Override
    default void run() {
        Continuation rest;
        do {
            if (!step()) {
                return;
            }
            rest = new Continuation(this);
        } while (resume(rest) && rest.isDueHere());
    }
}
