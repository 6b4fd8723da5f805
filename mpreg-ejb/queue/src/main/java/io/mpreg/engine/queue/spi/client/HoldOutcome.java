package io.mpreg.engine.queue.spi.client;

/** The ways in which a hold ends. */
public enum HoldOutcome {
    /** The messages are acknowledged. */
    COMMIT,
    /** The deliveries have failed, and the next ones may follow at once. */
    ROLLBACK
}
