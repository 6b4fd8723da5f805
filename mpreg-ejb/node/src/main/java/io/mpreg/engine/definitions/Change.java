package io.mpreg.engine.definitions;

import io.mpreg.api.queue.QueueSpec;
import io.mpreg.engine.definitions.spi.DefinitionsWriter;
import io.mpreg.engine.queue.QueueCatalog;
import io.mpreg.engine.queue.spi.ReplicaSettings;
import io.mpreg.engine.queue.spi.StoredQueue;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * One difference between a file and a cluster.
 *
 * @param kind the word for the definition, such as {@code queue}
 * @param settings the settings that differ, each as {@code key: from → to}; of a new definition,
 *     those that are not defaults
 * @param loss what the change destroys, as a clause
 * @param messages the number of messages in a queue that is removed
 */
public record Change(
        Action action,
        String kind,
        String name,
        List<String> settings,
        Optional<String> loss,
        OptionalLong messages) {

    /** The effect of an import on a definition. */
    public enum Action {
        CREATE,
        CHANGE,
        REMOVE
    }

    private static final int MAX_VALUE_LENGTH = 500;

    private Change(Action action, String kind, String name, List<String> settings) {
        this(action, kind, name, settings, Optional.empty(), OptionalLong.empty());
    }

    static Change creation(String kind, String name, Map<String, Object> settings) {
        List<String> texts = new ArrayList<>();
        settings.forEach((key, value) -> texts.add(key + ": " + shown(value)));
        return new Change(Action.CREATE, kind, name, List.copyOf(texts));
    }

    /** Returns the change between two sets of settings; empty if they are equal. */
    static Optional<Change> between(
            String kind, String name, Map<String, Object> has, Map<String, Object> wanted) {
        SortedSet<String> keys = new TreeSet<>(has.keySet());
        keys.addAll(wanted.keySet());
        List<String> texts =
                keys.stream()
                        .filter(key -> !Objects.equals(has.get(key), wanted.get(key)))
                        .map(key -> key + ": " + shown(has, key) + " → " + shown(wanted, key))
                        .toList();
        return Optional.of(new Change(Action.CHANGE, kind, name, texts))
                .filter(any -> !texts.isEmpty());
    }

    /** Returns what some settings would change in a queue, or throws their refusal. */
    public static Optional<Change> ofQueue(StoredQueue queue, QueueSpec given) {
        given.replicas().ifPresent(ReplicaSettings::check);
        int replicas = given.replicas().orElse(queue.settings().replicas());
        return QueueTerms.change(
                queue,
                given.maxRetries().isEmpty() ? queue.ownRetries() : QueueCatalog.ownRetries(given),
                QueueCatalog.changed(given, queue.settings().withReplicas(replicas)));
    }

    static Change removal(String kind, String name) {
        return new Change(Action.REMOVE, kind, name, List.of());
    }

    private static String shown(Map<String, Object> settings, String key) {
        Object value = settings.get(key);
        return value == null ? "default" : shown(value);
    }

    private static String shown(Object value) {
        String text = DefinitionsWriter.inline(value);
        return text.codePointCount(0, text.length()) <= MAX_VALUE_LENGTH
                ? text
                : text.substring(0, text.offsetByCodePoints(0, MAX_VALUE_LENGTH)) + "…";
    }

    Change losing(String what) {
        return new Change(action, kind, name, settings, Optional.of(what), messages);
    }

    Change losingMessages(long count) {
        String what =
                count == 0
                        ? "it has no messages"
                        : count == 1
                                ? "its 1 message is lost"
                                : "its " + count + " messages are lost";
        return new Change(action, kind, name, settings, Optional.of(what), OptionalLong.of(count));
    }

    /** Returns whether a person should agree to this change first. */
    public boolean destroys() {
        return action == Action.REMOVE || loss.isPresent();
    }

    /** Returns the action with its object, such as {@code create queue orders}. */
    public String title() {
        return action.name().toLowerCase(Locale.ROOT) + " " + kind + " " + name;
    }

    /** Returns the whole change in one line. */
    public String text() {
        return title()
                + (settings.isEmpty()
                        ? ""
                        : settings.stream().collect(Collectors.joining(", ", " (", ")")))
                + loss.map(what -> ": " + what).orElse("");
    }

    public Map<String, Object> json() {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("action", action.name());
        json.put("kind", kind);
        json.put("name", name);
        json.put("settings", settings);
        json.put("destroys", destroys());
        loss.ifPresent(what -> json.put("loss", what));
        messages.ifPresent(count -> json.put("messages", count));
        return json;
    }
}
