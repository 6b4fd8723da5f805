package io.mpreg.engine.session.core;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.engine.memory.MemoryAccount;
import io.mpreg.engine.transport.Outgoing;
import java.util.Map;

/**
 * Enforces the size limits of replies. A reply that does not fit a frame, the node's memory or the
 * outbox becomes an error with advice, and the connection stays open.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
final class ReplyLimits {

    /** Replies up to this size skip the checks, unless parts may have gone ahead. */
    private static final int UNCHECKED_BYTES = 64 << 10;

    private static final String PAGING_ADVICE = "ask for fewer at a time with 'limit'";

    private static final Map<String, String> ADVICE =
            Map.ofEntries(
                    Map.entry("queue.browse", PAGING_ADVICE),
                    Map.entry("queue.dlq.list", PAGING_ADVICE),
                    Map.entry("latest", PAGING_ADVICE),
                    Map.entry("cache.scan", PAGING_ADVICE),
                    Map.entry("transport.breakers", PAGING_ADVICE),
                    Map.entry("rpc.call", "leave out 'intermediate', or let commands return less"),
                    Map.entry("rpc.result", "let commands return less"),
                    Map.entry(
                            "cache.structure", "ask for a part of the structure, such as a range"),
                    Map.entry("cache.apply", "keep long values in smaller entries"),
                    Map.entry("cache.atomic", "keep long values in smaller entries"));

    private final SessionCore session;

    ReplyLimits(SessionCore session) {
        this.session = session;
    }

    /** Sends a reply, or an error in its place. */
    void send(PendingReply answer) {
        if (answer.size() <= UNCHECKED_BYTES && answer.frame() == null) {
            session.send(answer, true);
            return;
        }
        MemoryAccount account = session.host().connectionMemory();
        int size = answer.size();
        if (size > session.host().settings().maxReply()) {
            answer.replace(tooLong(answer.op(), size));
        } else if (!account.reserve(size)) {
            answer.replace(noRoom(answer.op(), size, "the memory of the node (mpreg.node.memory)"));
        } else {
            // The outbox does its own accounting, so this reservation is only a probe.
            try {
                if (session.offer(answer)) {
                    return;
                }
            } finally {
                account.release(size);
            }
            answer.replace(
                    noRoom(
                            answer.op(),
                            size,
                            "the outbox of this connection (mpreg.transport.outbox-bytes);"
                                    + " read earlier replies first"));
        }
        session.host().counts().replaced();
        session.send(answer, true);
    }

    /** Sends a part of a reply ahead of it, unless the node or the outbox lacks the room. */
    boolean offerAhead(Outgoing part) {
        MemoryAccount account = session.host().connectionMemory();
        if (!account.reserve(part.size())) {
            return false;
        }
        try {
            return session.offer(part);
        } finally {
            account.release(part.size());
        }
    }

    /** Builds the error for a reply that exceeds the frame limit. */
    MpregException tooLong(String op, int size) {
        int limit = session.host().settings().maxReply();
        return MpregException.of(
                ErrorCode.PAYLOAD_TOO_LARGE,
                "'"
                        + op
                        + "' was carried out, but its reply has "
                        + size
                        + " bytes, and the node sends at most "
                        + limit
                        + ": "
                        + ADVICE.getOrDefault(op, "ask for less at a time"),
                Map.of("limit", limit, "bytes", size));
    }

    /*
     * Not MPREG-1429: that code promises that nothing was done, so the client would retry.
     */
    private static MpregException noRoom(String op, int size, String where) {
        return MpregException.of(
                ErrorCode.PAYLOAD_TOO_LARGE,
                "'"
                        + op
                        + "' was carried out, but its reply of "
                        + size
                        + " bytes does not fit into "
                        + where,
                Map.of("bytes", size));
    }
}
