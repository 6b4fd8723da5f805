package io.mpreg.engine.session.admin;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.RoleNames;
import io.mpreg.engine.session.core.OperationRegistry;
import io.mpreg.engine.session.core.PendingReply;
import io.mpreg.engine.session.core.RequestFields;
import io.mpreg.engine.session.core.SessionCore;
import io.mpreg.engine.session.core.WireValues;
import io.mpreg.engine.transport.HealthReading;
import java.util.List;
import java.util.Map;

/** Operations that show connection health, and open or reset circuit breakers. */
public final class BreakerOperations {

    private static final int DEFAULT_LIMIT = 1000;

    private enum Action {
        OPEN,
        RESET
    }

    private BreakerOperations() {}

    public static void operations(OperationRegistry<SessionCore> registry) {
        registry.blocking("transport.breakers", BreakerOperations::breakers)
                .nonBlocking("transport.breaker", BreakerOperations::breaker);
    }

    private static void breakers(SessionCore session, RequestFields fields, PendingReply answer) {
        Caller caller = session.caller();
        requireRole(caller, caller.mayLook(), RoleNames.VIEWER);
        List<Map<String, Object>> shown =
                session.host().sessions().stream()
                        .limit(fields.integer("limit", DEFAULT_LIMIT, 1))
                        .map(BreakerOperations::describe)
                        .toList();
        answer.ok("breakers", shown);
    }

    private static Map<String, Object> describe(SessionCore session) {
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

    private static void breaker(SessionCore session, RequestFields fields, PendingReply answer) {
        Caller caller = session.caller();
        requireRole(caller, caller.mayOperate(), RoleNames.OPERATOR);
        String id = fields.text("session");
        Action action = fields.choice("action", Action.class, Action.RESET);
        SessionCore concerned =
                session.host().sessions().stream()
                        .filter(open -> open.id().equals(id))
                        .findFirst()
                        .orElseThrow(() -> MpregRequestException.notFound("session", id));
        concerned.forceBreaker(action == Action.OPEN);
        answer.ok("session", id, "breaker", concerned.health().breaker().mode().name());
    }

    private static void requireRole(Caller caller, boolean admitted, String role) {
        if (!admitted) {
            throw MpregException.of(
                    ErrorCode.FORBIDDEN,
                    "user '" + caller.principal() + "' needs role " + role + " for this",
                    Map.of("role", role));
        }
    }
}
