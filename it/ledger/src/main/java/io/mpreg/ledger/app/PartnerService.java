package io.mpreg.ledger.app;

import java.io.IOException;

/** The partners' service, which is outside every transaction. */
public interface PartnerService {

    /** The requests of the application. */
    enum Request {
        /** Before the row of a booking is written. */
        CHECK,
        /** After that row is written. */
        NOTIFY,
        /** The last act of {@link Desk#startAndPost} before its commit. */
        CONFIRM,
        /** After the row of a process's step or compensation. */
        PROCESS,
        /** Just before a planning step commits. The id is ten times its process plus its stage. */
        PLANNING,
        /** Just after that commit. */
        PLANNED,
        /** The application begins to stop. */
        STOPPING
    }

    /** The outcome of a request. */
    enum Answer {
        OK,
        INVALID,
        UNREACHABLE,
        BREAKER_OPEN
    }

    Answer call(Request request, Kind kind, Entry entry) throws IOException;
}
