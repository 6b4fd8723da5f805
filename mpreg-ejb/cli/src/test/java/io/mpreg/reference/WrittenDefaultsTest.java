package io.mpreg.reference;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.MpregConfigException;
import io.mpreg.api.cdi.config.ApplicationSettings;
import io.mpreg.api.codec.Compatibility;
import io.mpreg.api.config.Configuration;
import io.mpreg.config.DevDefaults;
import io.mpreg.config.NodeConfiguration;
import io.mpreg.config.OperatorKeys;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.commons.support.ReflectionSupport;

/** Writing down a default changes no setting and causes no warning, whatever the key. */
class WrittenDefaultsTest {
    private static final Pattern ROW = Pattern.compile("(?m)^\\| `(mpreg\\.[^`]+)` \\| (.*?) \\|");
    private static final String LINK = "mpreg.federation.link.us=incoming";

    /** The defaults that the reference describes in words. All others must be values. */
    private static final Set<String> IN_WORDS =
            Set.of(
                    "`mpreg` in WildFly's data folder, `mpreg-data` in Open Liberty's output folder",
                    "the host name",
                    "twice the processors, at least 8",
                    "half the processors",
                    "true unless secured",
                    "this node's",
                    "the JVM's",
                    "the JVM's, for `wss`",
                    "its name",
                    "this cluster's name",
                    "`EXPLICIT_BRIDGING` with a link, else `STRICT_ISOLATION`",
                    "the node in this JVM");

    @ParameterizedTest
    @ValueSource(strings = {"", LINK, "mpreg.transport.secured=true"})
    void theNodeKeysOfTheReference(String others) throws IOException {
        Map<String, String> given = keys(others);
        assertUnchanged(given, reference(node(given).keys()), WrittenDefaultsTest::effectOnNode);
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "mp.config.profile=dev",
                "mpreg.cluster.witness=jdbc/shop",
                LINK + " mpreg.transport.secured=true mpreg.federation.rate-per-minute=9",
                "mpreg.node.threads=300 mpreg.transport.max-frame=1MiB mpreg.federation.heartbeat=9s"
            })
    void theOutputOfTheCommand(String others, @TempDir Path folder) throws IOException {
        Map<String, String> given = keys(others);
        Map<String, String> shown = ConfigOutput.of(node(given), folder);

        assertThat(shown).containsOnlyKeys(node(given).keys());
        assertUnchanged(given, shown, WrittenDefaultsTest::effectOnNode);
    }

    @Test
    void theDefaultsOfTheReferenceUndoTheProfileDev() throws IOException {
        Map<String, String> dev = keys("mp.config.profile=dev");
        assertThat(effectOnNode(dev)).isNotEqualTo(effectOnNode(Map.of()));

        dev.putAll(reference(node(dev).keys()));

        assertThat(effectOnNode(dev)).isEqualTo(effectOnNode(Map.of()));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "mpreg.client.url=ws://127.0.0.1/mpreg/ws",
                "mpreg.client.transactions=JOIN mpreg.client.outbox=jdbc/shop"
            })
    void theClientKeysOfTheReference(String others) throws IOException {
        Map<String, String> defaults = optionsOf(Compatibility.CURRENT);
        String page = Files.readString(ReferencePage.of("configuration.md").file());
        defaults.putAll(
                reference(
                        ApplicationSettings.KEYS.keys().stream()
                                .filter(key -> page.contains("| `" + key + "` |"))
                                .toList()));

        assertThat(defaults).containsOnlyKeys(ApplicationSettings.KEYS.keys());
        assertUnchanged(keys(others), defaults, WrittenDefaultsTest::effectOnClient);
    }

    @ParameterizedTest
    @EnumSource
    void theOptionsOfEachEdition(Compatibility edition) throws IOException {
        assertUnchanged(
                Map.of(Compatibility.KEY, edition.number()),
                optionsOf(edition),
                WrittenDefaultsTest::effectOnClient);
    }

    /** Returns one column of the page of editions. */
    private static Map<String, String> optionsOf(Compatibility edition) throws IOException {
        int column = 2 + Compatibility.oldestFirst().indexOf(edition);
        Map<String, String> options = new TreeMap<>();
        for (String line : Files.readAllLines(ReferencePage.of("editions.md").file())) {
            if (line.startsWith("| `mpreg.client.")) {
                String[] cells = line.replace("`", "").split(" ?\\| ?", -1);
                options.put(cells[1], cells[column]);
            }
        }
        return options;
    }

    private static List<?> effectOnClient(Map<String, String> keys) {
        ApplicationSettings settings = ApplicationSettings.read(source(keys));
        return List.of(settings, settings.keysWithoutEffect(source(keys)));
    }

    /** Adds the defaults to some given keys, singly and all together. */
    private static void assertUnchanged(
            Map<String, String> given,
            Map<String, String> defaults,
            Function<Map<String, String>, List<?>> effect) {
        List<Map<String, String>> additions = new ArrayList<>();
        defaults.forEach((key, value) -> additions.add(Map.of(key, value)));
        additions.add(defaults);
        List<?> expected = effect.apply(given);
        List<String> changes = new ArrayList<>();
        for (Map<String, String> added : additions) {
            Map<String, String> all = new HashMap<>(added);
            all.putAll(given);
            try {
                if (!effect.apply(all).equals(expected)) {
                    changes.add(added.size() == 1 ? added.toString() : "all together");
                }
            } catch (MpregConfigException refusal) {
                changes.add(refusal.getMessage());
            }
        }
        assertThat(changes).as("defaults that change something when they are set").isEmpty();
    }

    /** Returns the default that the page shows for each key; empty if it is in words. */
    private static Map<String, String> reference(Collection<String> keys) throws IOException {
        Map<String, String> defaults = new TreeMap<>();
        Matcher row = ROW.matcher(Files.readString(ReferencePage.of("configuration.md").file()));
        while (row.find()) {
            // A key that also exists per link has one row.
            String names =
                    row.group(1)
                            .replaceAll("<\\w+>", "[a-z]+")
                            .replace("mpreg.federation.", "mpreg.federation.(link.us.)?");
            String value = IN_WORDS.contains(row.group(2)) ? "" : row.group(2).replace("`", "");
            keys.stream()
                    .filter(Pattern.compile(names).asMatchPredicate())
                    .forEach(key -> defaults.put(key, value));
        }
        assertThat(defaults).containsOnlyKeys(keys);
        return defaults;
    }

    private static Map<String, String> keys(String settings) {
        Map<String, String> keys = new HashMap<>();
        Pattern.compile("(\\S+)=(\\S+)")
                .matcher(settings)
                .results()
                .forEach(pair -> keys.put(pair.group(1), pair.group(2)));
        return keys;
    }

    private static Configuration source(Map<String, String> keys) {
        return Configuration.from(key -> Optional.ofNullable(keys.get(key)));
    }

    private static NodeConfiguration node(Map<String, String> keys) {
        return NodeConfiguration.read(DevDefaults.below(source(keys)), keys.keySet());
    }

    private static List<?> effectOnNode(Map<String, String> keys) {
        return parts(node(keys));
    }

    /** Returns the components of a record, without the texts that are kept for display. */
    private static List<?> parts(Record whole) {
        List<Object> parts = new ArrayList<>();
        for (RecordComponent component : whole.getClass().getRecordComponents()) {
            if (!(whole instanceof OperatorKeys && component.getName().equals("settings"))) {
                Object part = ReflectionSupport.invokeMethod(component.getAccessor(), whole);
                parts.add(part instanceof OperatorKeys operator ? parts(operator) : part);
            }
        }
        return parts;
    }
}
