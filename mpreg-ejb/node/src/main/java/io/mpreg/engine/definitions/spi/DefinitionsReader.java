package io.mpreg.engine.definitions.spi;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.cache.GuardedRegions;
import io.mpreg.api.cache.RegionSpec;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.engine.queue.QueueCatalog;
import io.mpreg.wire.Fields;
import io.mpreg.wire.json.CanonicalJson;
import io.mpreg.wire.json.Json;
import io.mpreg.wire.json.JsonException;
import io.mpreg.wire.json.SavedJson;
import io.mpreg.wire.name.NameGrammar;
import java.util.Collections;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.BiFunction;

/** One reading of a definitions file, which collects all its problems. Not thread-safe. */
final class DefinitionsReader {

    private final Problems problems = new Problems();
    private final Map<Section, SavedJson> sections = new EnumMap<>(Section.class);

    DefinitionsFile read(byte[] bytes) {
        SavedJson root = root(bytes);
        root.fields().forEach(this::addSection);
        DefinitionsFile file =
                new DefinitionsFile(
                        Set.copyOf(sections.keySet()),
                        each(Section.QUEUES, this::queue),
                        each(Section.REGIONS, this::region),
                        each(Section.POLICIES, named(Shapes.POLICY, "policy")),
                        each(Section.SCHEDULES, named(Shapes.SCHEDULE, "schedule")),
                        each(Section.PERMISSION_RULES, this::permissionRule),
                        each(Section.FEDERATION_RULES, named(Shapes.FEDERATION_RULE, "rule")),
                        fingerprint(root));
        problems.refuse();
        return file;
    }

    private SavedJson root(byte[] bytes) {
        if (bytes.length > DefinitionsFile.MAX_BYTES) {
            throw MpregException.of(
                    ErrorCode.PAYLOAD_TOO_LARGE,
                    "the file has more than 16 MiB; split it, and import the parts without pruning",
                    Map.of("limit", DefinitionsFile.MAX_BYTES));
        }
        try {
            SavedJson root = SavedJson.read(bytes);
            if (!(root.value() instanceof Map<?, ?>)) {
                refuse(root, "the file must be an object, such as {\"queues\": {\"orders\": {}}}");
            }
            return root;
        } catch (SavedJson.SyntaxException e) {
            problems.add(e.line(), ErrorCode.BAD_REQUEST, String.valueOf(e.getMessage()));
            return new SavedJson(e.line(), Map.of());
        }
    }

    private String fingerprint(SavedJson root) {
        try {
            return UUID.nameUUIDFromBytes(CanonicalJson.of(Json.write(root.plain()))).toString();
        } catch (JsonException e) {
            refuse(root, "the file cannot be used: " + e.getMessage());
            return "";
        }
    }

    private void refuse(SavedJson json, String message) {
        problems.add(json.line(), ErrorCode.BAD_REQUEST, message);
    }

    private void addSection(String key, SavedJson json) {
        if (key.equals(QueueEntry.BINDINGS)) {
            refuse(json, "bindings belong into their queue: {\"queues\": {NAME: {\"bindings\": …");
            return;
        }
        try {
            Section section = Section.of("section", key);
            if (json.value() instanceof Map<?, ?>) {
                sections.put(section, json);
            } else {
                refuse(json, "'" + key + "' must be an object whose keys are the names");
            }
        } catch (MpregRequestException e) {
            refuse(json, String.valueOf(e.details().get("reason")));
        }
    }

    private <T> SortedMap<String, Entry<T>> each(
            Section section, BiFunction<String, SavedJson, Optional<Entry<T>>> reader) {
        SortedMap<String, Entry<T>> entries = new TreeMap<>();
        sections.getOrDefault(section, new SavedJson(0, null))
                .fields()
                .forEach(
                        (name, json) ->
                                reader.apply(name, json).ifPresent(one -> entries.put(name, one)));
        return Collections.unmodifiableSortedMap(entries);
    }

    private <T> BiFunction<String, SavedJson, Optional<Entry<T>>> named(
            Shape<T> shape, String field) {
        return (name, json) -> shape.read(name, json, Map.of(field, name), List.of(), problems);
    }

    private Optional<Entry<QueueEntry>> queue(String name, SavedJson json) {
        SortedMap<String, Entry<QueueBinding>> bindings = bindings(name, json);
        return Shapes.QUEUE
                .read(
                        name,
                        json,
                        Map.of("queue", name),
                        List.of(QueueEntry.BINDINGS, QueueEntry.GROUPS),
                        problems)
                .map(
                        queue -> {
                            List<QueueBinding> all =
                                    bindings.values().stream().map(Entry::value).toList();
                            problems.check(
                                    queue.place(), () -> QueueCatalog.checkBindings(name, all));
                            return new Entry<>(
                                    new QueueEntry(
                                            queue.value(), groups(json, queue.place()), bindings),
                                    queue.place());
                        });
    }

    private SortedSet<String> groups(SavedJson queue, Place place) {
        SavedJson json = queue.fields().get(QueueEntry.GROUPS);
        Object given = json == null ? null : json.plain();
        SortedSet<String> groups = new TreeSet<>();
        if (given != null) {
            Fields field = Fields.request(Map.of(QueueEntry.GROUPS, Unit.LIST.read(given)));
            problems.check(
                    place,
                    () -> {
                        groups.addAll(field.texts(QueueEntry.GROUPS));
                        field.validate(QueueEntry.GROUPS, () -> QueueCatalog.checkGroups(groups));
                    });
        }
        return Collections.unmodifiableSortedSet(groups);
    }

    private SortedMap<String, Entry<QueueBinding>> bindings(String queue, SavedJson json) {
        SortedMap<String, Entry<QueueBinding>> bindings = new TreeMap<>();
        patterns(queue, json.fields().getOrDefault(QueueEntry.BINDINGS, new SavedJson(0, null)))
                .forEach(
                        (pattern, options) ->
                                Shapes.BINDING
                                        .read(
                                                queue + " " + pattern,
                                                options,
                                                Map.of(
                                                        "queue",
                                                        queue,
                                                        "patterns",
                                                        List.of(pattern)),
                                                List.of(),
                                                problems)
                                        .ifPresent(one -> bindings.put(pattern, one)));
        return Collections.unmodifiableSortedMap(bindings);
    }

    /* Patterns without options may stand in a list, or alone. */
    private Map<String, SavedJson> patterns(String queue, SavedJson bindings) {
        if (bindings.value() == null || bindings.value() instanceof Map<?, ?>) {
            return bindings.fields();
        }
        Map<String, SavedJson> patterns = new LinkedHashMap<>();
        for (Object item : bindings.value() instanceof List<?> all ? all : List.of(bindings)) {
            SavedJson json = (SavedJson) item;
            if (json.value() instanceof String pattern) {
                patterns.put(pattern, new SavedJson(json.line(), Map.of()));
            } else {
                problems.add(
                        new Place(Section.QUEUES.kind(), queue, json.line(), Map.of()),
                        "bindings: write a list of patterns, or an object such as {\"orders.#\": {\"all\": true}}");
            }
        }
        return patterns;
    }

    private Optional<Entry<RegionSpec>> region(String name, SavedJson json) {
        return Shapes.REGION
                .read(name, json, Map.of(), List.of(), problems)
                .filter(region -> problems.check(region.place(), () -> checkRegion(name)));
    }

    private static void checkRegion(String name) {
        NameGrammar.checkRegion(name);
        if (GuardedRegions.isGuarded(name)) {
            throw MpregRequestException.field(
                    "region", "it is guarded, so only its application defines it; leave it out");
        }
    }

    private Optional<Entry<String>> permissionRule(String name, SavedJson json) {
        Place place = new Place(Section.PERMISSION_RULES.kind(), name, json.line(), Map.of());
        if (json.value() instanceof String text) {
            return Optional.of(new Entry<>(text.strip(), place));
        }
        problems.add(place, "it must be a text, such as \"allow send on orders.# to role:shop\"");
        return Optional.empty();
    }
}
