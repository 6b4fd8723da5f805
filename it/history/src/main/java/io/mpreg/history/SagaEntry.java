package io.mpreg.history;

/**
 * One line of the history of sagas, which many processes write. Its texts have no white space.
 *
 * @param call the name of a step, or that name with {@link #UNDO} for its compensation; empty for
 *     the whole saga
 */
public record SagaEntry(Kind kind, String saga, String call, String detail) {

    /** The end of the name of a compensation. */
    public static final String UNDO = ".undo";

    /** The thing that has happened. */
    public enum Kind {
        /** The submission was confirmed. */
        CONFIRMED,
        /** A run of the call has begun. The detail is its idempotency key. */
        STARTED,
        /** A later call has got the value of this one, which is the detail. */
        PASSED,
        /** A run has had its effect. The detail is its value, which no other run has. */
        DONE,
        /** A run has failed without an effect. */
        FAILED,
        /** A node has reported the call as succeeded. */
        SHOWN,
        /** The end has arrived. The call is the id of its message, and the detail the state. */
        ANNOUNCED,
        /** An acknowledgement of that message has counted. */
        ACKNOWLEDGED,
        /** A node has returned the result. The detail is the state. */
        ENDED
    }

    /** Returns an entry about a whole saga. */
    public static SagaEntry of(Kind kind, String saga) {
        return new SagaEntry(kind, saga, "", "");
    }

    /** Reads what {@link #line} has written. */
    public static SagaEntry parse(String line) {
        String[] parts = line.split(" ", -1);
        if (parts.length != 4) {
            throw new IllegalArgumentException("'" + line + "' is no entry of a saga");
        }
        return new SagaEntry(Kind.valueOf(parts[0]), parts[1], parts[2], parts[3]);
    }

    /** Returns the entry as a line without its end. */
    public String line() {
        return String.join(" ", kind.name(), saga, call, detail);
    }
}
