package io.mpreg.engine.session.core;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregLimitException;
import io.mpreg.engine.gate.UserLimits;
import io.mpreg.engine.transport.CircuitBreaker;
import io.mpreg.wire.ws.CloseCode;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the open requests of a session and admits new ones. A request needs an unused id, a free
 * slot and the circuit breaker's consent.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
public final class RequestAdmission {

    /** Retry delay for a client with too many open requests. */
    private static final long RETRY_AFTER_MS = 50;

    /**
     * The requests that a client repeats all at once on a new connection. It would give up those
     * that a rate refuses.
     */
    private static final Set<String> RESTORED =
            Set.of("subscribe", "queue.consume", "queue.pull", "temporary.resume", "rpc.register");

    private final SessionCore session;
    private final Map<String, PendingReply> open = new ConcurrentHashMap<>();
    private final AtomicInteger refused = new AtomicInteger();

    RequestAdmission(SessionCore session) {
        this.session = session;
    }

    /** Registers a request as open, or refuses it and returns false. */
    public boolean admit(PendingReply answer, BreakerRule rule) {
        int limit = session.host().settings().openRequests();
        if (open.size() >= limit) {
            refuse(answer, limit);
            return false;
        }
        refused.setPlain(0);
        if (open.putIfAbsent(answer.id(), answer) != null) {
            answer.fail(
                    MpregException.of(
                            ErrorCode.CONFLICT,
                            "id '" + answer.id() + "' is already used by an open request",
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
        MpregException refusal = rule == BreakerRule.IF_ALLOWED ? overRate(answer.op()) : null;
        refusal = refusal == null ? refusal(rule) : refusal;
        if (refusal != null) {
            answer.refuse(refusal);
        }
        return refusal == null;
    }

    private @Nullable MpregException overRate(String op) {
        try {
            UserLimits limits = session.permissions().limits();
            limits.charge(1);
            if (limits.isLimited() && !RESTORED.contains(op)) {
                limits.chargeUser();
            }
            return null;
        } catch (MpregLimitException e) {
            return e;
        }
    }

    /**
     * Refuses a request in compact form beyond the rate of a limited user, or while the breaker is
     * open.
     *
     * @return whether it was refused
     */
    public boolean refuseCompact(long number, String op, BreakerRule rule) {
        MpregException refusal =
                rule == BreakerRule.IF_ALLOWED && session.permissions().limits().isLimited()
                        ? overRate(op)
                        : null;
        refusal = refusal == null ? refusal(rule) : refusal;
        if (refusal == null) {
            return false;
        }
        PendingReply.compact(session, number, op, 0).refuse(refusal);
        return true;
    }

    /*
     * Returns null if the breaker admits the request.
     */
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
                "the breaker of this connection is open after repeated node failures;"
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

    /*
     * Also disconnects a client that keeps ignoring these refusals.
     */
    private void refuse(PendingReply answer, int limit) {
        answer.fail(
                MpregLimitException.refusal(
                        "more than " + limit + " requests are open", limit, RETRY_AFTER_MS));
        if (refused.incrementAndGet() > limit) {
            session.close(
                    CloseCode.POLICY,
                    "more than " + limit + " requests exceeded the limit of open requests");
        }
    }

    /**
     * Removes an answered request. A request refused for a duplicate id leaves the original in
     * place.
     */
    void ended(PendingReply answer) {
        open.remove(answer.id(), answer);
    }

    /**
     * Checks that the client may add a registration.
     *
     * @param what the kind of registration, in the plural
     * @param present the number of the client's registrations of that kind
     * @param replaces whether it replaces one of them, which is always allowed
     * @throws MpregLimitException if the limit is reached
     */
    public void checkRegistrationLimit(String what, int present, boolean replaces) {
        int limit = session.host().settings().registrations();
        if (present >= limit && !replaces) {
            throw MpregLimitException.of(
                    "this connection has "
                            + limit
                            + " "
                            + what
                            + ", which is the limit (mpreg.transport.registrations)",
                    limit);
        }
    }

    /** Abandons all open requests. */
    void abandon() {
        open.values().forEach(PendingReply::abandon);
        open.clear();
    }
}
