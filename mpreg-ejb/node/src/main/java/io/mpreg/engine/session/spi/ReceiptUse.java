package io.mpreg.engine.session.spi;

import io.mpreg.api.queue.Refusal;
import java.time.Duration;

/** The use that a worker makes of its receipts. */
public sealed interface ReceiptUse {
    /** The end of the work. */
    record Acknowledge() implements ReceiptUse {}

    /** The return of the message. */
    record Reject(Refusal refusal) implements ReceiptUse {}

    /** More time for the work, counted from now. */
    record Extend(Duration time) implements ReceiptUse {}
}
