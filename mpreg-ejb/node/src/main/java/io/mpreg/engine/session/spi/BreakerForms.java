package io.mpreg.engine.session.spi;

import io.mpreg.engine.transport.HealthReading;
import io.mpreg.engine.transport.HealthTrend;
import io.mpreg.wire.federation.FederationForms.BreakerAction;
import io.mpreg.wire.form.FieldTypes;
import io.mpreg.wire.form.Form;
import io.mpreg.wire.form.Operation;
import java.util.List;

/** The operations on the circuit breakers of sessions. The Java client has none of them. */
public final class BreakerForms {

    /** The breaker and the health of a session. */
    public record SessionBreaker(
            String session,
            String client,
            String user,
            String breaker,
            boolean forced,
            HealthReading.Verdict status,
            double score,
            HealthTrend trend,
            long operations,
            double successRate,
            double p95Ms,
            double p99Ms) {}

    /** The request to open or reset the breaker of a session. */
    public record Change(String session, BreakerAction action) {}

    /** The state of a session's breaker after a change. */
    public record Changed(String session, String breaker) {}

    public static final Form<SessionBreaker> BREAKER = Form.of(SessionBreaker.class);

    public static final Operation<Integer, List<SessionBreaker>> LIST =
            Operation.of(
                    "transport.breakers",
                    FieldTypes.integerFrom(1).orElse(1000).in("limit"),
                    BREAKER.list().in("breakers"));

    public static final Operation<Change, Changed> CHANGE =
            Operation.of(
                    "transport.breaker",
                    Form.builder(Change.class).preset("action", BreakerAction.RESET).build(),
                    Form.of(Changed.class));

    private BreakerForms() {}
}
