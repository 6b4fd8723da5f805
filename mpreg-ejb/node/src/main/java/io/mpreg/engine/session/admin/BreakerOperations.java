package io.mpreg.engine.session.admin;

import static io.mpreg.engine.gate.Action.MONITOR;
import static io.mpreg.engine.gate.Action.TRANSPORT;
import static io.mpreg.engine.session.core.BreakerRule.ALWAYS;
import static io.mpreg.engine.session.core.Threading.READER;
import static io.mpreg.engine.session.core.Threading.WORKER;

import io.mpreg.api.MpregRequestException;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.session.core.OperationContext;
import io.mpreg.engine.session.core.OperationRows;
import io.mpreg.engine.session.core.SessionCore;
import io.mpreg.engine.session.spi.BreakerForms;
import io.mpreg.engine.session.spi.BreakerForms.Change;
import io.mpreg.engine.session.spi.BreakerForms.Changed;
import io.mpreg.engine.session.spi.BreakerForms.SessionBreaker;
import io.mpreg.engine.transport.HealthReading;
import io.mpreg.wire.federation.FederationForms.BreakerAction;
import java.util.List;

/** The operations that show the health of connections, and open or reset their breakers. */
public final class BreakerOperations {

    private BreakerOperations() {}

    public static void operations(OperationRows<OperationContext> all) {
        OperationRows<OperationContext> rows = all.breaker(ALWAYS);
        rows.add(BreakerForms.LIST, MONITOR, WORKER, BreakerOperations::list);
        rows.add(BreakerForms.CHANGE, TRANSPORT, READER, BreakerOperations::change);
    }

    private static List<SessionBreaker> list(OperationContext context, int limit) {
        return context.host().sessions().stream()
                .limit(limit)
                .map(BreakerOperations::describe)
                .toList();
    }

    public static SessionBreaker describe(SessionCore session) {
        HealthReading health = session.health().read();
        return new SessionBreaker(
                session.id(),
                session.caller().application(),
                session.caller().principal(),
                session.health().breaker().mode().name(),
                session.health().breaker().isForced(),
                health.verdict(),
                health.score(),
                health.trend(),
                health.operations(),
                health.successRate(),
                health.p95Ms(),
                health.p99Ms());
    }

    /** Opens or resets the breaker of a session on this node. The caller checks the permission. */
    public static Changed change(OperationContext context, Change change) {
        SessionCore concerned =
                context.host().sessions().stream()
                        .filter(open -> open.id().equals(change.session()))
                        .findFirst()
                        .orElseThrow(
                                () -> MpregRequestException.notFound("session", change.session()));
        Permissions permissions = context.client().permissions();
        String operator =
                holder(
                        permissions.caller(),
                        context.session().map(SessionCore::id).orElse("anonymous"));
        if (context.session().filter(own -> own.isSuspendedByOtherThan(operator)).isPresent()
                || (holder(concerned.caller(), concerned.id()).equals(operator)
                        && concerned.isSuspendedByOtherThan(operator))) {
            throw permissions.deny(
                    TRANSPORT,
                    BreakerForms.CHANGE.name(),
                    "another operator has opened its breaker, so another must reset it");
        }
        if (change.action() == BreakerAction.OPEN) {
            concerned.openBreaker(operator);
        } else {
            concerned.resetBreaker();
        }
        return new Changed(change.session(), concerned.health().breaker().mode().name());
    }

    /* Without users, a session stands for itself. */
    private static String holder(Caller caller, String session) {
        return caller.principal().isEmpty() ? session : caller.owner();
    }
}
