package io.mpreg.engine.definitions;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.federation.FederationClient;
import io.mpreg.api.federation.FederationRule;
import io.mpreg.engine.definitions.spi.DefinitionsFile;
import io.mpreg.engine.definitions.spi.Entry;
import io.mpreg.engine.definitions.spi.Section;
import io.mpreg.engine.definitions.spi.Shapes;
import io.mpreg.engine.gate.Action;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.node.LocalNode;
import io.mpreg.wire.federation.FederationForms;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The federation rules of a file. */
record FederationSection(LocalNode node, FederationClient federation, Permissions permissions)
        implements SectionHandler {

    private static final String RULE = Section.FEDERATION_RULES.kind();

    private static Map<String, Object> chosen(FederationRule rule) {
        Map<String, Object> defaults =
                Shapes.FEDERATION_RULE.settings(FederationRule.of(rule.id(), rule.pattern()));
        defaults.remove("pattern");
        return SectionHandler.withoutDefaults(Shapes.FEDERATION_RULE.settings(rule), defaults);
    }

    private Stream<String> configuredIds() {
        return node.settings().federation().stream()
                .flatMap(settings -> settings.rules().stream())
                .map(FederationRule::id);
    }

    private SortedMap<String, Map<String, Object>> present() {
        SortedMap<String, Map<String, Object>> all = new TreeMap<>();
        federation.rules().forEach(rule -> all.put(rule.id(), chosen(rule)));
        return all;
    }

    @Override
    public boolean mayList() {
        return permissions.allows(Action.MONITOR, FederationForms.RULES.name());
    }

    @Override
    public SortedMap<String, Object> export() {
        SortedMap<String, Object> all = new TreeMap<>(present());
        all.keySet().removeAll(configuredIds().toList());
        return all;
    }

    @Override
    public Stream<String> configured() {
        return configuredIds().map(id -> RULE + " " + id);
    }

    @Override
    public void plan(DefinitionsFile file, Planning planning) {
        Map<String, Map<String, Object>> present = present();
        file.federationRules()
                .forEach(
                        (id, rule) ->
                                planning.at(
                                        rule.place(),
                                        () ->
                                                plan(
                                                        rule,
                                                        Optional.ofNullable(present.get(id)),
                                                        planning)));
        for (String id : export().keySet()) {
            if (!file.federationRules().containsKey(id)) {
                planning.surplus(RULE, id, Optional.empty(), () -> remove(id, planning));
            }
        }
    }

    private void plan(
            Entry<FederationRule> entry, Optional<Map<String, Object>> has, Planning planning) {
        FederationRule rule = entry.value();
        Optional<Change> change = Planning.difference(entry.place(), has, chosen(rule));
        if (change.isEmpty()) {
            return;
        }
        planning.authorize(
                () -> permissions.authorize(Action.TRANSPORT, FederationForms.PUT_RULE.name()));
        node.federation()
                .orElseThrow(
                        () ->
                                MpregException.of(
                                        ErrorCode.CONFLICT,
                                        "this cluster is not federated; set mpreg.federation.link.<cluster> on its nodes, or leave the rule out"))
                .check(rule);
        planning.add(change.get(), () -> federation.put(rule));
    }

    private void remove(String id, Planning planning) {
        planning.authorize(
                () -> permissions.authorize(Action.TRANSPORT, FederationForms.REMOVE_RULE.name()));
        planning.add(Change.removal(RULE, id), () -> federation.remove(id));
    }
}
