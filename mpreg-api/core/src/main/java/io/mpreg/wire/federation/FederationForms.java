package io.mpreg.wire.federation;

import static io.mpreg.wire.form.FieldTypes.FLAG;
import static io.mpreg.wire.form.FieldTypes.TEXT;

import io.mpreg.api.federation.FederationKind;
import io.mpreg.api.federation.FederationPlan;
import io.mpreg.api.federation.FederationRule;
import io.mpreg.api.federation.FederationStatus;
import io.mpreg.api.federation.LinkStatus;
import io.mpreg.wire.Fields;
import io.mpreg.wire.form.FieldType;
import io.mpreg.wire.form.FieldTypes;
import io.mpreg.wire.form.Form;
import io.mpreg.wire.form.FormBuilder;
import io.mpreg.wire.form.Nothing;
import io.mpreg.wire.form.Operation;
import java.util.List;
import java.util.Set;

/** The operations on the links and rules between clusters. */
public final class FederationForms {

    /** The request to open or reset the breaker of the link to a cluster. */
    public record LinkBreaker(String cluster, BreakerAction action) {}

    /** An operator's command to a circuit breaker. */
    public enum BreakerAction {
        OPEN,
        RESET
    }

    private static final Set<String> ENVELOPE = Set.of("op", "id", "correlationId");

    public static final Form<LinkStatus> LINK =
            Form.builder(LinkStatus.class)
                    .sorted("dropped")
                    .sorted("held")
                    .omitPreset("held")
                    .build();

    public static final Form<FederationPlan.Edge> EDGE = Form.of(FederationPlan.Edge.class);

    public static final Operation<Nothing, FederationStatus> STATUS =
            Operation.of(
                    "federation.status",
                    Nothing.FORM,
                    Form.builder(FederationStatus.class)
                            .with(LinkStatus.class, LINK)
                            .sorted("queued")
                            .build());

    public static final Operation<Nothing, FederationPlan> PLAN =
            Operation.of(
                    "federation.plan",
                    Nothing.FORM,
                    Form.builder(FederationPlan.class)
                            .order("cluster clusters dot edges routes text warnings")
                            .build());

    public static final Operation<Nothing, List<FederationRule>> RULES =
            Operation.of("federation.rules", Nothing.FORM, rule().build().list().in("rules"));

    public static final Operation<FederationRule, Boolean> PUT_RULE =
            Operation.of(
                    "federation.rule.put",
                    closed(rule().omitPreset("targets", "kinds").build()),
                    FLAG.in("created"));

    public static final Operation<String, Boolean> REMOVE_RULE =
            Operation.of("federation.rule.remove", TEXT.in("rule"), FLAG.in("removed"));

    public static final Operation<LinkBreaker, Nothing> BREAKER =
            Operation.of(
                    "federation.breaker",
                    Form.builder(LinkBreaker.class)
                            .as("action", FieldType.of(FederationForms::action, Enum::name))
                            .build(),
                    Nothing.FORM);

    private FederationForms() {}

    private static FormBuilder<FederationRule> rule() {
        FederationRule preset = FederationRule.of("preset", "#");
        return Form.builder(FederationRule.class)
                .rename("id", "rule")
                .as(
                        "targets",
                        TEXT.set()
                                .convert(
                                        all -> all.equals(Set.of("ALL")) ? Set.<String>of() : all,
                                        all -> all))
                .as("kinds", FieldTypes.choices(FederationKind.class))
                .preset("priority", preset.priority())
                .preset("enabled", preset.enabled())
                .preset("strategy", preset.strategy())
                .preset("stripPrefix", "")
                .preset("addPrefix", "");
    }

    /* Unlike in other requests, a misspelt field would open the rule to all clusters or kinds. */
    private static Form<FederationRule> closed(Form<FederationRule> rule) {
        return Form.byHand(
                rule.names(),
                in -> {
                    for (Object name : in.fields().keySet()) {
                        if (!ENVELOPE.contains(name) && !rule.names().contains(name)) {
                            throw in.invalid(
                                    Fields.shortened(name),
                                    "a rule has only the fields " + rule.names());
                        }
                    }
                    return rule.read(in);
                },
                rule::write);
    }

    private static BreakerAction action(Fields in, String name) {
        return in.choice(name, BreakerAction.class)
                .orElseThrow(() -> in.invalid(name, "it must be OPEN or RESET"));
    }
}
