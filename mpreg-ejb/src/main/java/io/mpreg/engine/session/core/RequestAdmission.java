package io.mpreg.engine.session.core;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregLimitException;
import io.mpreg.engine.transport.CircuitBreaker;
import io.mpreg.wire.ws.CloseCode;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * The requests of a session that are open, and the decision whether another one may begin: it needs
 * an id of its own, a place among the open ones, and a breaker that lets it through.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
public final class RequestAdmission {

    /** When a client that has too much under way may go on. */
    private static final long RETRY_AFTER_MS = 50;

    private final SessionCore session;
    private final Map<String, PendingReply> open = new ConcurrentHashMap<>();
    private final AtomicInteger refused = new AtomicInteger();

    RequestAdmission(SessionCore session) {
        this.session = session;
    }

    /** Files a request among the open ones, or refuses it. */
    public boolean admit(PendingReply answer, BreakerRule rule) {
        int most = session.host().settings().openRequests();
        if (open.size() >= most) {
            refuse(answer, most);
            return false;
        }
        refused.setPlain(0);
        if (open.putIfAbsent(answer.id(), answer) != null) {
            answer.fail(
                    MpregException.of(
                            ErrorCode.CONFLICT,
                            "id '" + answer.id() + "' is that of an open request",
                            Map.of("field", "id", "reason", "it is in use")));
            return false;
        }
        if (session.isClosed()) {
            open.remove(answer.id(), answer);
            return false;
        }
        if (rule != BreakerRule.IF_ALLOWED) {
            answer.excludeFromBreaker();
        }
        MpregException refusal = refusal(rule);
        if (refusal != null) {
            answer.refuse(refusal);
        }
        return refusal == null;
    }

    /**
     * Refuses a request in compact form while the breaker is open.
     *
     * @return whether it was refused
     */
    public boolean refuseIfBreakerOpen(long number, String op, BreakerRule rule) {
        MpregException refusal = refusal(rule);
        if (refusal == null) {
            return false;
        }
        PendingReply.compact(session, number, op, 0).refuse(refusal);
        return true;
    }

    /* Null if the breaker lets it through. */
    private @Nullable MpregException refusal(BreakerRule rule) {
        CircuitBreaker breaker = session.health().breaker();
        if (breaker.isClosed() || rule == BreakerRule.ALWAYS) {
            return null;
        }
        if (breaker.isForced()) {
            return MpregException.of(
                    ErrorCode.UNAVAILABLE, "an operator has opened the breaker of this session");
        }
        if (rule == BreakerRule.UNLESS_FORCED || breaker.allows()) {
            return null;
        }
        session.host().counts().refusedByBreaker();
        long wait = breaker.retryAfter().toMillis();
        return MpregLimitException.refusal(
                "the breaker of this connection is open: the node has failed its last requests;"
                        + " try again in "
                        + wait
                        + " ms",
                Map.of(
                        "breaker",
                        breaker.mode().name(),
                        "limit",
                        session.host().settings().links().breaker().failures(),
                        "retryAfterMs",
                        wait));
    }

    /* A client that goes on although it is told that it has too much under way ignores it. */
    private void refuse(PendingReply answer, int most) {
        answer.fail(
                MpregLimitException.refusal(
                        "more than " + most + " requests are open", most, RETRY_AFTER_MS));
        if (refused.incrementAndGet() > most) {
            session.close(
                    CloseCode.POLICY,
                    "more than " + most + " requests beyond the limit of open ones");
        }
    }

    /**
     * A request is answered. The entry may be another's: that of the request whose id it wanted.
     */
    void ended(PendingReply answer) {
        open.remove(answer.id(), answer);
    }

    /**
     * Lets the client register something.
     *
     * @param what names such things
     * @param present those that it has
     * @param id that of the one it wants; another one under it makes room for it
     * @throws MpregLimitException if it has as many as one may have
     */
    public void checkRegistrationLimit(String what, Map<String, ?> present, String id) {
        int most = session.host().settings().registrations();
        if (present.size() >= most && !present.containsKey(id)) {
            throw MpregLimitException.of(
                    "this connection has "
                            + most
                            + " "
                            + what
                            + ", the most that one may have (mpreg.transport.registrations)",
                    most);
        }
    }

    /** Nobody waits for replies any more. */
    void abandon() {
        open.values().forEach(PendingReply::abandon);
        open.clear();
    }
}
