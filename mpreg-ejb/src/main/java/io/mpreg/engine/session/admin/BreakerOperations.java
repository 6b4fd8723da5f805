package io.mpreg.engine.session.admin;

import static io.mpreg.engine.gate.Action.MONITOR;
import static io.mpreg.engine.gate.Action.TRANSPORT;
import static io.mpreg.engine.session.core.BreakerRule.ALWAYS;
import static io.mpreg.engine.session.core.Threading.READER;
import static io.mpreg.engine.session.core.Threading.WORKER;

import io.mpreg.api.MpregRequestException;
import io.mpreg.engine.gate.Action;
import io.mpreg.engine.session.core.OperationRows;
import io.mpreg.engine.session.core.PendingReply;
import io.mpreg.engine.session.core.SessionCore;
import io.mpreg.engine.session.core.WireValues;
import io.mpreg.engine.transport.HealthReading;
import io.mpreg.wire.Fields;
import java.util.List;
import java.util.Map;

/** Operations that show connection health, and open or reset circuit breakers. */
public final class BreakerOperations {

    private static final int DEFAULT_LIMIT = 1000;

    private enum Change {
        OPEN,
        RESET
    }

    private BreakerOperations() {}

    public static void operations(OperationRows<SessionCore> rows) {
        rows.breaker(ALWAYS)
                .addByHand("transport.breakers", MONITOR, WORKER, BreakerOperations::breakers);
        rows.breaker(ALWAYS)
                .addByHand("transport.breaker", TRANSPORT, READER, BreakerOperations::breaker);
    }

    private static void breakers(SessionCore session, Fields fields, PendingReply answer) {

        List<Map<String, Object>> shown =
                session.host().sessions().stream()
                        .limit(fields.integer("limit", DEFAULT_LIMIT, 1))
                        .map(BreakerOperations::describe)
                        .toList();
        answer.ok("breakers", shown);
    }

    public static Map<String, Object> describe(SessionCore session) {
        HealthReading health = session.health().read();
        return WireValues.object(
                "session", session.id(),
                "client", session.caller().application(),
                "user", session.caller().principal(),
                "breaker", session.health().breaker().mode().name(),
                "forced", session.health().breaker().isForced(),
                "status", health.verdict().name(),
                "score", health.score(),
                "trend", health.trend().name(),
                "operations", health.operations(),
                "successRate", health.successRate(),
                "p95Ms", health.p95Ms(),
                "p99Ms", health.p99Ms());
    }

    private static void breaker(SessionCore session, Fields fields, PendingReply answer) {

        String id = fields.text("session");
        Change action = fields.choice("action", Change.class, Change.RESET);
        SessionCore concerned =
                session.host().sessions().stream()
                        .filter(open -> open.id().equals(id))
                        .findFirst()
                        .orElseThrow(() -> MpregRequestException.notFound("session", id));
        String operator = holder(session);
        if (session.isSuspendedByOtherThan(operator)
                || (holder(concerned).equals(operator)
                        && concerned.isSuspendedByOtherThan(operator))) {
            throw session.permissions()
                    .deny(
                            Action.TRANSPORT,
                            "transport.breaker",
                            "another operator has opened its breaker, so another must reset it");
        }
        if (action == Change.OPEN) {
            concerned.openBreaker(operator);
        } else {
            concerned.resetBreaker();
        }
        answer.ok("session", id, "breaker", concerned.health().breaker().mode().name());
    }

    /* Without users, a session stands for itself. */
    private static String holder(SessionCore session) {
        return session.caller().principal().isEmpty() ? session.id() : session.caller().owner();
    }
}
