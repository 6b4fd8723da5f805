package io.mpreg.engine.policy;

import io.mpreg.api.Priority;
import io.mpreg.api.route.RoutePolicyInfo;
import io.mpreg.engine.route.MessageKind;
import io.mpreg.engine.route.PolicyBook;
import io.mpreg.engine.route.RoutingPolicy;
import io.mpreg.engine.topic.TopicPattern;
import io.mpreg.wire.Fields;
import io.mpreg.wire.json.Json;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The latest change of one policy, as the catalog holds it in JSON.
 *
 * @param stamp the time of the hybrid clock and the node; a later change sorts last
 * @param since the stamp of the policy's creation, which ranks policies of equal order
 * @param entry the policy; empty after a removal
 * @param witnesses the members at a removal, which also drop a configured policy of that name
 */
record PolicyChange(
        String stamp, String since, Optional<PolicyBook.Entry> entry, List<String> witnesses) {

    byte[] write() {
        Map<String, Object> object = new LinkedHashMap<>();
        object.put("stamp", stamp);
        object.put("since", since);
        object.put("witnesses", witnesses);
        if (entry.isPresent()) {
            RoutingPolicy policy = entry.get().policy();
            object.put("pattern", policy.pattern().value());
            object.put("kinds", policy.kinds().stream().map(Enum::name).sorted().toList());
            object.put(
                    "priorities", policy.priorities().stream().map(Enum::name).sorted().toList());
            object.put("preferLocal", policy.preferLocal());
            object.put("maxHops", policy.maxFederationHops());
            // JSON has no infinite number.
            object.put("maxLatencyMs", Double.toString(policy.maxLatencyMs()));
            object.put("maxCost", Double.toString(policy.maxCost()));
            object.put("minReliability", policy.minReliability());
            object.put("order", entry.get().order());
        }
        return Json.write(object);
    }

    static PolicyChange read(String name, byte[] value) {
        Fields object = Fields.of(Json.parse(value));
        return new PolicyChange(
                object.text("stamp"),
                object.text("since"),
                object.has("pattern")
                        ? Optional.of(
                                new PolicyBook.Entry(
                                        policy(name, object),
                                        object.integer("order"),
                                        RoutePolicyInfo.Source.OPERATION))
                        : Optional.empty(),
                object.texts("witnesses"));
    }

    private static RoutingPolicy policy(String name, Fields object) {
        return new RoutingPolicy(
                name,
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
