package io.mpreg.ledger.app;

import java.io.IOException;

/** The partners' service, which is outside every transaction. */
public interface PartnerService {

    /** The two requests of a booking: one before its row is written, and one after. */
    enum Request {
        CHECK,
        NOTIFY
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
