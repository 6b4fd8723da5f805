package io.mpreg.engine.session.core;

import io.mpreg.wire.Fields;

/** The choice of the thread on which a session starts a request. */
@FunctionalInterface
public interface Threading {

    /** The operation never blocks, so it may run on the thread that read its frame. */
    Threading READER = (context, request) -> false;

    /**
     * The operation never blocks, and does not wait for an earlier request that does. It must be
     * safe beside any other.
     */
    Threading OVERTAKING =
            new Threading() {
                @Override
                public boolean mayBlock(OperationContext context, Fields request) {
                    return false;
                }

                @Override
                public boolean overtakes() {
                    return true;
                }
            };

    /** The operation may block or take long, so it runs on a worker. */
    Threading WORKER = (context, request) -> true;

    /** Returns whether a request needs a worker. It is not validated yet; this must not throw. */
    boolean mayBlock(OperationContext context, Fields request);

    /** Returns whether a request starts before the earlier ones of its session have. */
    default boolean overtakes() {
        return false;
    }
}
