package io.mpreg.engine.definitions;

import io.mpreg.api.MpregException;
import io.mpreg.engine.access.AccessRules;
import io.mpreg.engine.definitions.spi.DefinitionsFile;
import io.mpreg.engine.definitions.spi.Entry;
import io.mpreg.engine.definitions.spi.Place;
import io.mpreg.engine.definitions.spi.Section;
import io.mpreg.engine.gate.Action;
import io.mpreg.engine.gate.Permissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The permission rules of a file. They change in one step, and last, because they may take rights
 * from the importer.
 *
 * @param ofNode the rights with which a comparison checks the rules, since its caller needs none
 */
record RuleSection(AccessRules access, Permissions permissions, Permissions ofNode)
        implements SectionHandler {

    private static final String RULE = Section.PERMISSION_RULES.kind();

    @Override
    public boolean mayList() {
        return permissions.allows(Action.MONITOR, AccessRules.LIST);
    }

    @Override
    public SortedMap<String, Object> export() {
        return new TreeMap<>(access.storedRules(permissions));
    }

    /* A configured rule is not in the registry, where alone pruning looks. */
    @Override
    public Stream<String> configured() {
        return Stream.empty();
    }

    @Override
    public void plan(DefinitionsFile file, Planning planning) {
        Map<String, Map<String, Object>> present = new TreeMap<>();
        access.rules(permissions)
                .forEach(rule -> present.put(rule.rule(), Map.of("text", rule.text())));
        List<Change> changes = new ArrayList<>();
        Map<String, String> put = new TreeMap<>();
        Set<String> remove = new TreeSet<>();
        for (Entry<String> rule : file.permissionRules().values()) {
            String name = rule.place().name();
            Optional<Change> change =
                    Planning.difference(
                                    rule.place(),
                                    Optional.ofNullable(present.get(name)),
                                    Map.of("text", rule.value()))
                            .filter(planning::includes);
            if (change.isPresent()) {
                changes.add(change.get());
                put.put(name, rule.value());
            }
        }
        for (String name : access.storedRules(permissions).keySet()) {
            if (!file.permissionRules().containsKey(name)) {
                planning.surplus(RULE, name, Optional.empty(), () -> remove.add(name));
            }
        }
        remove.forEach(name -> changes.add(Change.removal(RULE, name)));
        if (changes.isEmpty()) {
            return;
        }
        try {
            access.check(planning.onlyCompares() ? ofNode : permissions, put, remove);
            planning.addLast(changes, () -> access.change(permissions, put, remove));
        } catch (MpregException e) {
            String name =
                    e.details().get("rule") instanceof String named ? named : changes.get(0).name();
            Entry<String> rule = file.permissionRules().get(name);
            planning.refuse(rule == null ? Place.outside(RULE, name) : rule.place(), e);
        }
    }
}
