package io.mpreg.reference;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.edition.Edition;
import io.mpreg.api.edition.EditionOption;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Each key of a release still has its default. A release's file has the first two columns of its
 * {@code configuration.md}, and today's defaults come from the code. Never regenerate a file.
 */
class ReleasedDefaultsTest {

    /**
     * The defaults that the reference of 0.4.0 showed differently, although a node without the key
     * behaves as before.
     */
    private static final Map<String, String> RESTATED =
            Map.ofEntries(
                    // These are 3 and 5m in every released edition.
                    Map.entry("mpreg.queue.max-retries", "`edition`"),
                    Map.entry("mpreg.queue.max-backoff", "`edition`"),
                    // These limits dropped confirmed messages only if the key was set.
                    Map.entry("mpreg.pubsub.durable-time", "`never`"),
                    Map.entry("mpreg.queue.group-time", "`never`"),
                    Map.entry("mpreg.queue.max-dead-letters", "`never`"),
                    Map.entry("mpreg.rpc.durable-time", "`never`"),
                    // The edition without a key had no name.
                    Map.entry("mpreg.client.compatibility", "`0.4`"),
                    // These were described in words that are no value of the key.
                    Map.entry("mpreg.client.transactions", "`WARN`"),
                    Map.entry("mpreg.queue.max-fan-out", "`never`"),
                    Map.entry("mpreg.queue.replicas", ""),
                    Map.entry("mpreg.federation.allow", ""));

    private static final Pattern ROW = Pattern.compile("(?m)^\\| `(mpreg\\.[^`]+)` \\|([^|]*)\\|");

    @ParameterizedTest
    @ValueSource(strings = {"0.4.0", "0.5.0"})
    void noDefaultHasChanged(String release) throws Exception {
        Map<String, String> released =
                defaults(
                        Files.readString(
                                Path.of("src/test/resources/released", release, "defaults.txt")));
        assertThat(released).hasSizeGreaterThan(200);
        if (release.equals("0.4.0")) {
            released.putAll(RESTATED);
        }
        // Without the key, the rows that no other node would recognise still wait that minute.
        released.put("mpreg.client.outbox-takeover", "");

        Map<String, String> current =
                defaults(String.join("\n", new KeyTables().regions().values()));

        assertThat(
                        released.keySet().stream()
                                .filter(key -> !released.get(key).equals(current.get(key)))
                                .map(
                                        key ->
                                                key
                                                        + " was "
                                                        + released.get(key)
                                                        + " and is "
                                                        + current.getOrDefault(key, "no key")))
                .as("changed defaults; a better default belongs in an edition")
                .isEmpty();
    }

    @Test
    void noReleasedEditionHasChanged() throws IOException {
        assertThat(Edition.read(key -> Optional.empty()).release().number()).isEqualTo("0.4");
        assertThat(Stream.of(EditionOption.values()).map(ReleasedDefaultsTest::releasedColumns))
                .as(
                        "the defaults in 0.2 to 0.5; a new option adds a line with the behaviour of these releases")
                .hasSameElementsAs(
                        Files.readAllLines(Path.of("src/test/resources/released/editions.txt")));
    }

    private static String releasedColumns(EditionOption option) {
        return Stream.of("0.2", "0.3", "0.4", "0.5")
                .map(release -> Edition.of(release).value(option))
                .collect(Collectors.joining(" ", option.key() + " ", ""));
    }

    private static Map<String, String> defaults(String tables) {
        Map<String, String> defaults = new TreeMap<>();
        ROW.matcher(tables)
                .results()
                .forEach(row -> defaults.put(row.group(1), row.group(2).strip()));
        return defaults;
    }
}
