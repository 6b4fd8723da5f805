package io.mpreg.api.cdi.outbox;

import java.util.concurrent.Callable;

/** A JTA transaction that is always rolled back. */
@FunctionalInterface
public interface TrialTransaction {

    /** Runs work in a new transaction, rolls it back, and returns the work's result. */
    boolean run(Callable<Boolean> work) throws Exception;
}
