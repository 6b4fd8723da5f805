package io.mpreg.engine.definitions.spi;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.cache.RegionSpec;
import io.mpreg.api.federation.FederationRule;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.route.RoutePolicy;
import io.mpreg.api.route.RoutePolicyInfo;
import io.mpreg.api.schedule.ScheduleSpec;
import io.mpreg.engine.cache.spi.CacheSettings;
import io.mpreg.engine.node.NodeRouting;
import io.mpreg.engine.queue.QueueCatalog;
import io.mpreg.engine.topic.TopicName;
import io.mpreg.engine.topic.TopicPattern;
import io.mpreg.wire.cache.RegionForms;
import io.mpreg.wire.federation.FederationForms;
import io.mpreg.wire.form.Form;
import io.mpreg.wire.queue.QueueForms;
import io.mpreg.wire.route.RouteForms;
import io.mpreg.wire.schedule.ScheduleForms;
import java.util.List;

/** The shape of each kind of definition, with the checks that need no node. */
public final class Shapes {

    public static final Shape<QueueSpec> QUEUE =
            new Shape<>(Section.QUEUES.kind(), QueueForms.SPEC, List.of("queue"), Shapes::check);

    public static final Shape<QueueBinding> BINDING =
            new Shape<>(
                    "binding",
                    QueueForms.BIND.request(),
                    List.of("queue", "patterns"),
                    binding -> QueueCatalog.checkBindings(binding.queue(), List.of(binding)));

    public static final Shape<RegionSpec> REGION =
            new Shape<>(Section.REGIONS.kind(), RegionForms.SPEC, List.of(), CacheSettings::check);

    public static final Shape<RoutePolicy> POLICY =
            new Shape<>(
                    Section.POLICIES.kind(),
                    RouteForms.PUT_POLICY.request(),
                    List.of("policy"),
                    Shapes::check);

    public static final Shape<ScheduleEntry> SCHEDULE =
            new Shape<>(
                    Section.SCHEDULES.kind(),
                    Form.builder(ScheduleEntry.class).inline("spec", ScheduleForms.SPEC).build(),
                    List.of("schedule"),
                    schedule -> check(schedule.spec()));

    public static final Shape<FederationRule> FEDERATION_RULE =
            new Shape<>(
                    Section.FEDERATION_RULES.kind(),
                    FederationForms.PUT_RULE.request(),
                    List.of("rule"),
                    rule -> TopicPattern.of(rule.pattern()));

    private Shapes() {}

    private static void check(QueueSpec spec) {
        refuseReserved("queue", spec.name());
        if (QueueEntry.isSubscription(spec.name())) {
            throw MpregRequestException.field(
                    "queue", "a JMS client makes it with its subscription; leave it out");
        }
        QueueCatalog.check(spec);
    }

    private static void check(RoutePolicy policy) {
        NodeRouting.entry(policy, RoutePolicyInfo.Source.OPERATION);
        if (Double.isInfinite(policy.maxCost().orElse(0))) {
            throw MpregRequestException.field("maxCost", "it is too large; leave it out");
        }
    }

    private static void check(ScheduleSpec spec) {
        spec.check();
        spec.queue().ifPresent(queue -> refuseReserved("queue", queue));
        spec.topic().ifPresent(topic -> refuseReserved("topic", topic));
    }

    /* The gate would let these pass for the file of a node's start, which the node imports. */
    private static void refuseReserved(String field, String name) {
        if (name.startsWith(TopicName.CONTROL_PREFIX)) {
            throw MpregRequestException.field(
                    field, "the names below 'mpreg.' belong to the node; choose another one");
        }
    }
}
