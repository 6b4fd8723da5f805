package io.mpreg.engine.policy;

import io.mpreg.api.Priority;
import io.mpreg.api.route.RoutePolicyInfo;
import io.mpreg.engine.registry.spi.Definition;
import io.mpreg.engine.registry.spi.DefinitionKind;
import io.mpreg.engine.route.MessageKind;
import io.mpreg.engine.route.PolicyBook;
import io.mpreg.engine.route.RoutingPolicy;
import io.mpreg.engine.topic.TopicPattern;
import io.mpreg.wire.Fields;
import io.mpreg.wire.json.Json;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * A policy that was put, as the registry holds it in JSON.
 *
 * @param since the time of its creation, which ranks policies of equal order
 * @param changed the time of its last change
 */
record StoredPolicy(PolicyBook.Entry entry, long since, long changed) {

    /** The kind of these definitions. Of two that were put apart, the later one stays. */
    static final DefinitionKind KIND =
            new DefinitionKind(
                    "routing policy",
                    (present, arriving) ->
                            (of(arriving).changed > of(present).changed ? arriving : present)
                                    .value());

    byte[] toBytes() {
        RoutingPolicy policy = entry.policy();
        Map<String, Object> object = new LinkedHashMap<>();
        object.put("name", policy.id());
        object.put("since", Long.toString(since));
        object.put("changed", Long.toString(changed));
        object.put("pattern", policy.pattern().value());
        object.put("kinds", policy.kinds().stream().map(Enum::name).sorted().toList());
        object.put("priorities", policy.priorities().stream().map(Enum::name).sorted().toList());
        object.put("preferLocal", policy.preferLocal());
        object.put("maxHops", policy.maxFederationHops());
        // JSON has no infinite number.
        object.put("maxLatencyMs", Double.toString(policy.maxLatencyMs()));
        object.put("maxCost", Double.toString(policy.maxCost()));
        object.put("minReliability", policy.minReliability());
        object.put("order", entry.order());
        return Json.write(object);
    }

    static StoredPolicy of(Definition definition) {
        Fields object = Fields.of(Json.parse(definition.value()));
        return new StoredPolicy(
                new PolicyBook.Entry(
                        policy(object), object.integer("order"), RoutePolicyInfo.Source.OPERATION),
                Long.parseLong(object.text("since")),
                Long.parseLong(object.text("changed")));
    }

    private static RoutingPolicy policy(Fields object) {
        return new RoutingPolicy(
                object.text("name"),
                TopicPattern.of(object.text("pattern")),
                object.texts("kinds").stream()
                        .map(MessageKind::valueOf)
                        .collect(Collectors.toSet()),
                object.texts("priorities").stream()
                        .map(Priority::valueOf)
                        .collect(Collectors.toSet()),
                object.flag("preferLocal"),
                object.integer("maxHops"),
                Double.parseDouble(object.text("maxLatencyMs")),
                Double.parseDouble(object.text("maxCost")),
                object.number("minReliability"));
    }
}
