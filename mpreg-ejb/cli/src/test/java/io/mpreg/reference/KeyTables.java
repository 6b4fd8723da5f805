package io.mpreg.reference;

import static io.mpreg.reference.ReferencePage.code;
import static io.mpreg.reference.ReferencePage.codes;
import static io.mpreg.reference.ReferencePage.sentence;
import static io.mpreg.reference.ReferencePage.table;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.VariableTree;
import io.mpreg.api.MpregConfigException;
import io.mpreg.api.cdi.config.ApplicationSettings;
import io.mpreg.api.edition.Edition;
import io.mpreg.config.NodeConfiguration;
import io.mpreg.engine.alert.AlertType;
import java.io.IOException;
import java.lang.reflect.Field;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The tables of configuration keys.
 *
 * <p>A node's key is described by the Javadoc block that begins with the key and a colon, usually a
 * parameter of a settings record. Its default and its range are those that the node reports. A
 * client's key is described at its constant {@code X}, and its default is the constant {@code
 * DEFAULT_X}. A description ends with "Default: ..." if the default depends on the machine or on
 * other settings.
 */
final class KeyTables {
    private static final Pattern DESCRIPTION = Pattern.compile("`(mpreg\\.[a-z.<>-]+)`: (.*)");
    private static final Pattern RANGE =
            Pattern.compile("takes (0 or )?a [a-z ]+ from (\\w+) to (\\w+)( bytes)?(,|$)");
    private static final Pattern CHOICE = Pattern.compile("takes one of \\[(.*)]");
    private static final Set<String> HUGE = Set.of("100000000", "365d", "1024TiB");
    private static final List<String> SHARED_TABLES =
            List.of("router, topic", "queue, journal", "monitor, metrics, health");

    /** The name that stands for each placeholder; it is valid for all, even for a system. */
    private static final String NAME = "rpc";

    private final Map<String, String> descriptions = new TreeMap<>();
    private final Map<String, String> defaults = new HashMap<>();

    KeyTables() throws IOException {
        for (Javadoc doc : Javadoc.inFilesWith("mpreg\\.[a-z.<>-]+}:")) {
            for (String block : doc.blocks()) {
                Matcher key = DESCRIPTION.matcher(block);
                if (key.matches()) {
                    assertThat(descriptions.put(key.group(1), key.group(2)))
                            .as("another description of " + key.group(1))
                            .isNull();
                }
            }
        }
        // A rule or link that is named needs a value.
        Map<String, String> values =
                Map.of(
                        "mpreg.security.rule." + NAME,
                        "deny all on a to anonymous",
                        "mpreg.federation.link." + NAME,
                        "incoming");
        NodeConfiguration.read(
                        key -> Optional.ofNullable(values.get(key)),
                        descriptions.keySet().stream().map(KeyTables::concrete).toList())
                .operator()
                .settings()
                .forEach(setting -> defaults.put(setting.key(), setting.fallback()));
    }

    Map<String, String> regions() throws IOException, ReflectiveOperationException {
        List<String> undescribed =
                new ArrayList<>(NodeConfiguration.read(key -> Optional.empty()).keys());
        descriptions
                .keySet()
                .forEach(
                        key ->
                                undescribed.removeIf(
                                        known ->
                                                known.matches(key.replaceAll("<\\w+>", "[a-z]+"))));
        undescribed.removeAll(Stream.of(AlertType.values()).map(KeyTables::key).toList());
        assertThat(undescribed)
                .as("keys without Javadoc of the form '{@code KEY}: description'")
                .isEmpty();

        Map<String, String> regions = new HashMap<>(Map.of("alerts", alerts(), "client", client()));
        descriptions.keySet().stream()
                .collect(groupingBy(KeyTables::region))
                .forEach(
                        (name, keys) ->
                                regions.put(
                                        name,
                                        table(
                                                keys.stream().map(this::nodeRow),
                                                "key",
                                                "default",
                                                "range",
                                                "description")));
        return regions;
    }

    private static String region(String key) {
        String subject = key.split("\\.")[1];
        return SHARED_TABLES.stream()
                .filter(name -> name.contains(subject))
                .findAny()
                .orElse(subject);
    }

    private static String concrete(String key) {
        return key.replaceAll("<\\w+>", NAME);
    }

    private List<String> nodeRow(String described) {
        String key = concrete(described);
        String fallback = defaults.get(key);
        assertThat(fallback).as("the node does not read " + described).isNotNull();
        String refusal = refusal(key, "?");
        List<String> row =
                new ArrayList<>(
                        row(
                                described,
                                shown(fallback, refusal.contains("takes a size")),
                                descriptions.get(described)));
        row.add(2, range(key, refusal));
        return row;
    }

    private static List<String> row(String key, String fallback, String description) {
        String[] parts = description.split(" Default: |\\.$");
        return List.of(code(key), parts.length > 1 ? parts[1] : fallback, sentence(parts[0]));
    }

    /** Returns the node's first complaint about a value; empty if it accepts the value. */
    private static String refusal(String key, String value) {
        try {
            NodeConfiguration.read(
                    asked -> asked.equals(key) ? Optional.of(value) : Optional.empty(),
                    List.of(key));
            return "";
        } catch (MpregConfigException e) {
            return ((List<?>) e.details().get("problems")).get(0).toString();
        }
    }

    private static String range(String key, String refusal) {
        Matcher choice = CHOICE.matcher(refusal);
        if (choice.find()) {
            return codes(
                    Stream.of(choice.group(1).split(", "))
                            .filter(value -> refusal(key, value).isEmpty()));
        }
        Matcher range = RANGE.matcher(refusal);
        if (!range.find()) {
            return "";
        }
        boolean isSize = range.group(4) != null;
        String min = range.group(1) == null ? shown(range.group(2), isSize) : "0";
        String max = shown(range.group(3), isSize);
        boolean exclusive = min.equals("0") && !refusal(key, min).isEmpty();
        return (exclusive ? "above " : "")
                + min
                + (HUGE.contains(max) ? "+" : (exclusive ? ", up to " : "–") + max);
    }

    private static String key(AlertType type) {
        return "mpreg.monitor.alert." + type.label().replace('_', '-');
    }

    private String alerts() {
        List<Javadoc> docs = Javadoc.constants(AlertType.class);
        return table(
                Stream.of(AlertType.values())
                        .map(
                                type ->
                                        row(
                                                key(type),
                                                shown(defaults.get(key(type)), false),
                                                docs.get(type.ordinal()).text())),
                "key",
                "default",
                "measured value");
    }

    private static String client() throws IOException, ReflectiveOperationException {
        Map<String, List<String>> rows = new TreeMap<>();
        for (Javadoc doc : Javadoc.inFilesWith("\"mpreg\\.client\\.\\w")) {
            if (doc.declaration() instanceof VariableTree field
                    && field.getInitializer() instanceof LiteralTree literal
                    && literal.getValue() instanceof String key
                    && ApplicationSettings.KEYS.keys().contains(key)) {
                rows.put(key, row(key, shown(clientDefault(doc), false), doc.text()));
            }
        }
        // The page of editions has the others.
        assertThat(ApplicationSettings.KEYS.keys())
                .allMatch(key -> rows.containsKey(key) || Edition.keys().contains(key));
        return table(rows.values().stream(), "key", "default", "description");
    }

    private static String clientDefault(Javadoc key) throws ReflectiveOperationException {
        for (Field field : Class.forName(key.owner()).getDeclaredFields()) {
            if (field.getName().equals("DEFAULT_" + key.name())) {
                field.setAccessible(true);
                Object value = field.get(null);
                return value instanceof Duration time ? time.toMillis() + "ms" : value.toString();
            }
        }
        return "";
    }

    /** Writes sizes and durations in their largest whole unit, and keywords as code. */
    private static String shown(String value, boolean isSize) {
        if (value.contains(", ")) {
            return String.join(
                    ", ", Stream.of(value.split(", ")).map(item -> shown(item, isSize)).toList());
        }
        if (isSize) {
            return scaled(
                    Long.parseLong(value),
                    List.of("B", "KiB", "MiB", "GiB", "TiB"),
                    1024,
                    1024,
                    1024,
                    1024);
        }
        if (value.matches("\\d+m?s")) {
            long millis = Long.parseLong(value.replace("ms", "").replace("s", "000"));
            return scaled(millis, List.of("ms", "s", "m", "h", "d"), 1000, 60, 60, 24);
        }
        return value.matches("|\\d.*|true|false") ? value : code(value);
    }

    private static String scaled(long amount, List<String> units, int... factors) {
        int unit = 0;
        while (unit < factors.length && amount % factors[unit] == 0) {
            amount /= factors[unit++];
        }
        return amount == 0 ? "0" : amount + units.get(unit);
    }
}
