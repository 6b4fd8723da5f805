package io.mpreg.wire.route;

import static io.mpreg.wire.form.FieldTypes.FLAG;
import static io.mpreg.wire.form.FieldTypes.NUMBER;
import static io.mpreg.wire.form.FieldTypes.ROUNDED;
import static io.mpreg.wire.form.FieldTypes.TEXT;

import io.mpreg.api.Guarantee;
import io.mpreg.api.Priority;
import io.mpreg.api.route.Explanation;
import io.mpreg.api.route.RouteKind;
import io.mpreg.api.route.RoutePolicy;
import io.mpreg.api.route.RoutePolicyInfo;
import io.mpreg.wire.form.FieldType;
import io.mpreg.wire.form.FieldTypes;
import io.mpreg.wire.form.Form;
import io.mpreg.wire.form.FormBuilder;
import io.mpreg.wire.form.Nothing;
import io.mpreg.wire.form.Operation;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The operations that explain routes, and that show and change routing policies. */
public final class RouteForms {

    private static final double NANOS_PER_MILLI = 1e6;

    /** The request for the receivers of a message; without a kind, of a publication. */
    public record Explain(String topic, Optional<RouteKind> kind, Optional<Guarantee> guarantee) {}

    private static final FieldType<Duration> LATENCY =
            NUMBER.convert(
                    millis -> Duration.ofNanos(Math.round(millis * NANOS_PER_MILLI)),
                    time -> time.toNanos() / NANOS_PER_MILLI);

    /* A listed limit has a fraction only if it was given one. */
    private static final FieldType<Duration> LISTED_LATENCY =
            LATENCY.written(
                    time ->
                            time.equals(Duration.ofMillis(time.toMillis()))
                                    ? time.toMillis()
                                    : LATENCY.json(time));

    public static final Operation<Explain, Explanation> EXPLAIN =
            Operation.of(
                    "route.explain",
                    Form.of(Explain.class),
                    Form.builder(Explanation.class).as("estimatedLatencyMs", ROUNDED).build());

    public static final Operation<Nothing, Map<String, Object>> STATS =
            Operation.of("route.stats", Nothing.FORM, FieldTypes.OBJECT.in("stats"));

    public static final Operation<RoutePolicy, Boolean> PUT_POLICY =
            Operation.of(
                    "route.policy.put",
                    policy(LATENCY).omitPreset("kinds", "priorities").build(),
                    FLAG.in("created"));

    public static final Operation<String, Boolean> REMOVE_POLICY =
            Operation.of("route.policy.remove", TEXT.in("policy"), FLAG.in("removed"));

    public static final Operation<Nothing, List<RoutePolicyInfo>> POLICIES =
            Operation.of(
                    "route.policies",
                    Nothing.FORM,
                    Form.builder(RoutePolicyInfo.class)
                            .inline("policy", policy(LISTED_LATENCY).build())
                            .build()
                            .list()
                            .in("policies"));

    private RouteForms() {}

    private static FormBuilder<RoutePolicy> policy(FieldType<Duration> latency) {
        return Form.builder(RoutePolicy.class)
                .rename("name", "policy")
                .rename("maxLatency", "maxLatencyMs")
                .with(Duration.class, latency)
                .as("kinds", FieldTypes.choices(RouteKind.class))
                .as("priorities", FieldTypes.choices(Priority.class))
                .atLeast("maxHops", 0)
                .preset("order", 0);
    }
}
