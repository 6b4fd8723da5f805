package io.mpreg.concurrent;

/**
 * The rest of a {@link CooperativeTask}, as submitted to its executor. If the executor runs it at
 * once on the calling thread, it only sets a flag, and the caller continues its loop.
 */
final class Continuation implements Runnable {

    private final CooperativeTask task;
    private final Thread from = Thread.currentThread();

    // Confined to the submitting thread.
    private boolean handedOver;
    private boolean dueHere;

    Continuation(CooperativeTask task) {
        this.task = task;
    }

    @Override
    public void run() {
        if (Thread.currentThread() == from && !handedOver) {
            dueHere = true;
        } else {
            task.run();
        }
    }

    /**
     * Returns whether the executor ran this during submission, so that the caller has to continue.
     */
    boolean isDueHere() {
        handedOver = true;
        return dueHere;
    }
}
