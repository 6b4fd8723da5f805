package io.mpreg.engine.system;

/** The meanings that REST can give to the header {@code Idempotency-Key}. */
public enum IdempotencyMode {
    /** A request with a used key is a repetition, whatever its body. */
    DEDUPE,
    /** The same, but a send with another payload is refused, and so is a key that cannot act. */
    STRICT,
    /** The header has no effect, as in release 0.4.0. */
    IGNORE
}
