package io.mpreg.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.MpregConfigException;
import io.mpreg.api.federation.FederationKind;
import io.mpreg.api.federation.FederationRule;
import io.mpreg.api.federation.HopStrategy;
import io.mpreg.engine.federation.rule.NameFilter;
import io.mpreg.engine.federation.spi.FederationSettings;
import io.mpreg.engine.federation.spi.NeighbourSettings;
import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The keys of federation take the forms that people write, and name their mistakes. */
class FederationKeysTest {

    private static NodeConfiguration read(String... settings) {
        Map<String, String> values = new HashMap<>(Map.of("mpreg.node.cluster", "eu"));
        for (String setting : settings) {
            String[] pair = setting.split("=", 2);
            values.put(
                    pair[0].startsWith("MPREG") ? pair[0] : "mpreg.federation." + pair[0], pair[1]);
        }
        return NodeConfiguration.read(
                key ->
                        Optional.ofNullable(
                                values.getOrDefault(
                                        key,
                                        values.get(
                                                key.replaceAll("\\W", "_")
                                                        .toUpperCase(Locale.ROOT)))),
                values.keySet());
    }

    private static FederationSettings federation(String... settings) {
        return read(settings).node().federation().orElseThrow();
    }

    @Test
    void aClusterIsIsolatedUntilItHasALink() {
        assertThat(read("link.us= ", "mode=strict-isolation").node().federation()).isEmpty();
        assertThat(read("rule.all=#").notices()).singleElement().asString().contains("isolated");
        assertThat(federation("link.us=Incoming"))
                .isEqualTo(FederationSettings.of(Map.of("us", NeighbourSettings.of()), List.of()));
    }

    @Test
    void anyUrlOfAServerLeadsToItsEndpoint() {
        assertThat(
                        federation(
                                        "link.us=one:80, HTTPS://two/mpreg/ws wss://three/bus/federation/ ws://federation")
                                .terms("us")
                                .urls())
                .map(URI::toString)
                .containsExactly(
                        "ws://one:80/mpreg/federation",
                        "wss://two/mpreg/federation",
                        "wss://three/bus/federation",
                        "ws://federation/mpreg/federation");
    }

    @Test
    void aRuleHasAllOptions() {
        assertThat(
                        federation(
                                        "rule.all=# to=ALL",
                                        "rule.r=a.# To = us, asia kinds=topics+rpc strip-prefix=a. add-prefix=eu.a strategy=lowest-latency priority=3 enabled=no")
                                .rules())
                .containsExactly(
                        FederationRule.of("all", "#"),
                        FederationRule.of("r", "a.#")
                                .to("us", "asia")
                                .kinds(FederationKind.PUBSUB, FederationKind.RPC)
                                .mapPrefix("a", "eu.a")
                                .strategy(HopStrategy.LOWEST_LATENCY)
                                .priority(3)
                                .enabled(false));
    }

    @Test
    void aLinkInheritsTheGeneralTerms() {
        NeighbourSettings us =
                federation(
                                "allow=none",
                                "block=hr.#",
                                "rate-per-minute=9",
                                "link.us=incoming",
                                "link.us.allow=functions=geo.*, map",
                                "link.us.block=queues=pay")
                        .terms("us");
        assertThat(us.allowed()).hasToString("{RPC=[geo.*, map]}");
        assertThat(us.blocked().get(FederationKind.QUEUE)).hasToString("[hr.#, pay]");
        assertThat(us.blocked().get(FederationKind.CACHE)).hasToString("[hr.#]");
        assertThat(us.ratePerMinute()).isEqualTo(9);
    }

    @Test
    void environmentVariablesNameLinks() {
        // MicroProfile Config lists a variable a second time, with dots.
        FederationSettings settings =
                federation(
                        "MPREG_FEDERATION_LINK_US_WEST=incoming",
                        "link.us.west=incoming",
                        "MPREG_FEDERATION_LINK_US_WEST_RATE_PER_MINUTE=5");
        assertThat(settings.links()).containsOnlyKeys("us-west");
        assertThat(settings.terms("us-west").ratePerMinute()).isEqualTo(5);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "link.eu=incoming|names this cluster",
                "link.asia=host|HOST:PORT",
                "link.us.blok=a|is not a key",
                "link.su.block=a|needs mpreg.federation.link.su",
                "link.us.principal=x|secured",
                "link.us.allow=tropics=a|topics=",
                "rule.r=a to=eu|would loop",
                "rule.r=to=us|<pattern>",
                "rule.r=a to=|<pattern>",
                "rule.r=a us|<pattern>",
                "rule.r=a..b|<pattern>",
                "rule.r=a add-prefix=*|<segments>",
                "failure-timeout=1s|from 3s"
            })
    void aMistakeIsRefusedWithItsKey(String setting, String advice) {
        assertThatThrownBy(() -> read("link.us=incoming", setting))
                .isInstanceOf(MpregConfigException.class)
                .hasMessageContainingAll("mpreg.federation." + setting.split("=", 2)[0], advice);
    }

    @Test
    void aBlockHoldsForTheComposedAndTheDecomposedForm() {
        NeighbourSettings us =
                federation("link.us=incoming", "block=Bücher.#, Lo\u0308hne").terms("us");
        assertThat(List.of("Bu\u0308cher.x", "Löhne", "Lohne"))
                .filteredOn(name -> NameFilter.admits(us, FederationKind.PUBSUB, name))
                .containsExactly("Lohne");
    }
}
