package io.mpreg.engine.consensus.spi;

import java.util.function.BooleanSupplier;

/**
 * The members' verdict on whether this node has started from an old copy of a store.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public interface AgeVerdict {

    /** Adds a listener for each member's verdict, which must not block. */
    void onVerdict(Runnable listener);

    /**
     * Keeps an outdated store so until a condition holds, so that a restart finds it outdated
     * again.
     */
    void stayOutdatedUntil(BooleanSupplier condition);

    /**
     * Returns whether each member that keeps stamps has given its verdict, and an outdated store
     * has been dealt with.
     */
    boolean isJudged();

    /** Returns whether the copy is old, even if its replicas have caught up since. */
    boolean wasOutdated();

    /**
     * Returns the highest {@link ReplicaDisk#companionSequence} in the stamps that an old copy
     * lacks.
     */
    long knownSequence();
}
