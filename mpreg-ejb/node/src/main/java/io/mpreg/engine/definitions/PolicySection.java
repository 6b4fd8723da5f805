package io.mpreg.engine.definitions;

import io.mpreg.api.route.RoutePolicy;
import io.mpreg.api.route.RoutePolicyInfo;
import io.mpreg.api.route.RoutingClient;
import io.mpreg.engine.definitions.spi.DefinitionsFile;
import io.mpreg.engine.definitions.spi.Entry;
import io.mpreg.engine.definitions.spi.Section;
import io.mpreg.engine.definitions.spi.Shapes;
import io.mpreg.engine.gate.Action;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.node.LocalNode;
import io.mpreg.wire.route.RouteForms;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The routing policies of a file. Like any that is put, they replace configured ones. */
record PolicySection(LocalNode node, RoutingClient routing, Permissions permissions)
        implements SectionHandler {

    private static final String POLICY = Section.POLICIES.kind();

    /* The router keeps the limits that limit nothing as absent ones. */
    private static final Map<String, Object> DEFAULTS =
            Map.of(
                    "preferLocal",
                    false,
                    "order",
                    0L,
                    "minReliability",
                    0L,
                    "maxHops",
                    (long) Integer.MAX_VALUE);

    private static Map<String, Object> chosen(RoutePolicy policy) {
        return SectionHandler.withoutDefaults(Shapes.POLICY.settings(policy), DEFAULTS);
    }

    @Override
    public boolean mayList() {
        return permissions.allows(Action.MONITOR, RouteForms.POLICIES.name());
    }

    @Override
    public SortedMap<String, Object> export() {
        SortedMap<String, Object> all = new TreeMap<>();
        routing.policies().stream()
                .filter(one -> one.source() == RoutePolicyInfo.Source.OPERATION)
                .forEach(one -> all.put(one.policy().name(), chosen(one.policy())));
        return all;
    }

    @Override
    public Stream<String> configured() {
        return node.settings().router().policies().stream()
                .map(one -> POLICY + " " + one.policy().id());
    }

    @Override
    public void plan(DefinitionsFile file, Planning planning) {
        Map<String, Map<String, Object>> present = new TreeMap<>();
        routing.policies().forEach(one -> present.put(one.policy().name(), chosen(one.policy())));
        file.policies()
                .forEach(
                        (name, policy) ->
                                planning.at(
                                        policy.place(),
                                        () ->
                                                plan(
                                                        policy,
                                                        Optional.ofNullable(present.get(name)),
                                                        planning)));
        for (String name : export().keySet()) {
            if (!file.policies().containsKey(name)) {
                planning.surplus(POLICY, name, Optional.empty(), () -> remove(name, planning));
            }
        }
    }

    private void plan(
            Entry<RoutePolicy> policy, Optional<Map<String, Object>> has, Planning planning) {
        Optional<Change> change = Planning.difference(policy.place(), has, chosen(policy.value()));
        if (change.isPresent()) {
            planning.authorize(
                    () -> permissions.authorize(Action.TRANSPORT, RouteForms.PUT_POLICY.name()));
            planning.add(change.get(), () -> routing.put(policy.value()));
        }
    }

    private void remove(String name, Planning planning) {
        planning.authorize(
                () -> permissions.authorize(Action.TRANSPORT, RouteForms.REMOVE_POLICY.name()));
        planning.add(Change.removal(POLICY, name), () -> routing.remove(name));
    }
}
