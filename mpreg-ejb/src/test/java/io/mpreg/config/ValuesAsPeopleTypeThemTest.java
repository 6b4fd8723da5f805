package io.mpreg.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregConfigException;
import io.mpreg.api.MpregException;
import io.mpreg.client.RemoteOptions;
import io.mpreg.engine.system.NodeSettings;
import io.mpreg.engine.topic.TopicPattern;
import io.mpreg.network.tcp.ListenAddress;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A value of a key as people type it works, or is refused with the name of its key. */
class ValuesAsPeopleTypeThemTest {

    private static NodeConfiguration read(String key, String value) {
        return NodeConfiguration.read(k -> Optional.ofNullable(Map.of(key, value).get(k)));
    }

    private static void assertRefused(String key, String... values) {
        for (String value : values) {
            assertThatThrownBy(() -> read(key, value))
                    .as(value)
                    .isInstanceOf(MpregConfigException.class)
                    .hasMessageContaining(key + " = '" + value.strip() + "' is not valid");
        }
    }

    @Test
    void theMemoryOfTheNodeIsASizeOrAShare() {
        String key = "mpreg.node.memory";

        for (String share : List.of("40%", "40 %", "0.4", ".4", " 40% ")) {
            assertThat(read(key, share).node().memory())
                    .as(share)
                    .isEqualTo(NodeSettings.defaultMemory());
        }
        for (String size :
                List.of("64m", "64M", "64MiB", "64Mi", "64 mib", "67108864", "0.0625 GiB")) {
            assertThat(read(key, size).node().memory()).as(size).isEqualTo(64 << 20);
        }
        assertThat(read(key, "64 MB").node().memory()).isEqualTo(64_000_000);
        assertRefused(key, "40 percent", "lots", "-1", "0", "1.0", "120%", "4,5 GB", "9999999g");
    }

    @Test
    void sizes() {
        String key = "mpreg.journal.max-bytes";
        assertThat(read(key, "1g").node().journal().maxBytes()).isEqualTo(1 << 30);
        assertThat(read(key, "1.5 GiB").node().journal().maxBytes()).isEqualTo(3L << 29);
        assertThat(read(key, "1 TB").node().journal().maxBytes()).isEqualTo(1_000_000_000_000L);
        assertThat(read(key, "0").node().journal().maxBytes()).isZero();
        assertRefused(key, "1.5", "1 GBit", "one", "1e9", "99999999999999999999");
    }

    @Test
    void durations() {
        String key = "mpreg.queue.ttl";
        for (String text :
                List.of("90m", "90 min", "1.5h", "1h 30m", "1 hour 30 minutes", "pt1h30m")) {
            assertThat(read(key, text).node().queue().queue().timeToLive())
                    .as(text)
                    .contains(Duration.ofMinutes(90));
        }
        assertRefused(key, "90", "soon", "-5s", "5 fortnights", "1h 30", "999999999999d");
    }

    @Test
    void zeroIsNoTimeToLive() {
        for (String zero : List.of("0", "0s", " 0 ms", "PT0S")) {
            assertThat(read("mpreg.queue.ttl", zero).node().queue().queue().timeToLive()).isEmpty();
            assertThat(read("mpreg.cache.ttl", zero).node().cache().timeToLive()).isEmpty();
        }
    }

    @Test
    void zeroWhereANodeCannotWorkWithIsRefusedWithWhatIsValid() {
        assertRefused("mpreg.queue.max-depth", "0");
        assertRefused("mpreg.rpc.request-timeout", "0");
    }

    @Test
    void flags() {
        String key = "mpreg.transport.secured";
        for (String yes : List.of("true", " TRUE ", "yes", "on", "1", "Y")) {
            assertThat(read(key, yes).socket().secured()).as(yes).isTrue();
        }
        for (String no : List.of("false", "No", "off ", "0")) {
            assertThat(read(key, no).socket().secured()).as(no).isFalse();
        }
        assertRefused(key, "ja", "enabled", "");
    }

    @Test
    void aKeyWhoseExpressionCannotBeExpandedRefusesTheStart() {
        String text = "mpreg.transport.secured = '${IS_SECURED}' cannot be expanded";
        assertThatThrownBy(
                        () ->
                                NodeConfiguration.read(
                                        key -> {
                                            if (key.equals("mpreg.transport.secured")) {
                                                throw MpregException.of(
                                                        ErrorCode.BAD_CONFIGURATION, text);
                                            }
                                            return Optional.empty();
                                        }))
                .isInstanceOf(MpregConfigException.class)
                .hasMessageContaining(text);
    }

    @Test
    void anIpv6AddressBeforeAPortNeedsNoBrackets() {
        for (String text : List.of("fd00::1:9080", "[fd00::1]:9080", "http://FD00::1:9080/mpreg")) {
            assertThat(read("mpreg.cluster.url", text).fabric().url())
                    .contains(URI.create("ws://[fd00::1]:9080/mpreg/fabric"));
        }
        assertThat(read("mpreg.transport.tcp", "::1:7400").tcp().address())
                .contains(new ListenAddress("", "[::1]", 7400));
        assertThat(RemoteOptions.to("tcp://fd00::1:7400").urls())
                .containsExactly(URI.create("tcp://[fd00::1]:7400"));
        assertRefused("mpreg.cluster.url", "fd00::1", "fd00:0:0:0:0:0:0:1", ":::9080");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "mpreg.security.public-page.subscribe",
                "mpreg.security.public-page.call",
                "mpreg.federation.allow",
                "mpreg.federation.block",
                "mpreg.queue.park",
                "mpreg.metrics.topics"
            })
    void aRemarkIsNoPattern(String key) {
        assertRefused(
                key,
                "prices.* # only prices",
                "prices.*, # news.*",
                "# prices.*",
                "prices.* #",
                "prices.* // only prices",
                "prices.* ; only prices",
                "prices.*; only prices",
                "prices.*, # mpreg.#");
    }

    @Test
    void aRemarkIsRefusedInOtherListsAndInNames() {
        assertRefused("mpreg.federation.allow", "topics= # none yet", "# topics=a", ",", "\"\"");
        assertRefused("mpreg.security.roles", "sales # and hr", "\"sales, hr");
        assertRefused("mpreg.cluster.member-names", "node # all have it");
        assertRefused("mpreg.federation.user", "eu # our name", "\"eu\"");
    }

    @Test
    void theWildcardStaysAPatternWhereItIsMeant() {
        for (String text : List.of("#", "\"#\"", "#, mpreg.#", "mpreg.# #", "a,#")) {
            assertThat(
                            read("mpreg.security.public-page.subscribe", text)
                                    .node()
                                    .gate()
                                    .access()
                                    .page()
                                    .subscribe())
                    .as(text)
                    .contains(TopicPattern.of("#"));
        }
        assertThat(
                        read("mpreg.federation.allow", "topics = # functions=#.get")
                                .node()
                                .federation()
                                .orElseThrow()
                                .others()
                                .allowed())
                .hasSize(2);
        assertThat(
                        read("mpreg.queue.replicas", "a.# = 1; # = 3")
                                .node()
                                .queue()
                                .replication()
                                .defaults())
                .hasSize(2);
    }

    @Test
    void allListsTakeTheSameSeparatorsAndQuotes() {
        for (String form :
                List.of(
                        "A,B",
                        "A;B",
                        " A ,\u00a0B,\r\n",
                        "\"A,B\"",
                        "'A', \"B\"",
                        "[A, B]",
                        "A\nB")) {
            assertThat(
                            read(
                                            "mpreg.transport.origins",
                                            form.replace("A", "https://a")
                                                    .replace("B", "https://b"))
                                    .socket()
                                    .origins())
                    .as(form)
                    .containsExactlyInAnyOrder("https://a", "https://b");
            assertThat(read("mpreg.security.roles", form).node().gate().access().roles())
                    .as(form)
                    .endsWith("A", "B");
            assertThat(
                            read("mpreg.security.public-page.call", form)
                                    .node()
                                    .gate()
                                    .access()
                                    .page()
                                    .call())
                    .as(form)
                    .hasToString("[A, B]");
        }
    }

    @Test
    void anOriginThatNoBrowserSendsIsRefusedOrNamed() {
        String key = "mpreg.transport.origins";
        assertThat(read(key, "https://a:443 http://b:443/ null *").socket().origins())
                .containsExactlyInAnyOrder("https://a", "http://b:443/", "null", "*");
        assertThat(read(key, "https://a/shop").notices())
                .singleElement()
                .asString()
                .contains("https://a/shop");
        assertRefused(key, "shop.example", "https://*.example", "https://a # or * for all");
    }

    @Test
    void aDataFolderInShellSyntaxIsRefusedUnlessItHoldsData(@TempDir Path folder)
            throws IOException {
        String key = "mpreg.node.data-dir";
        assertRefused(
                key, "\"/var/lib/mpreg\"", "~/mpreg", "$HOME/mpreg", "/var/lib/mpreg # on the SSD");
        assertThat(read(key, folder + "/disk #2").notices()).isEmpty();
        Path used = Files.createDirectory(folder.resolve("mpreg # on the SSD"));
        assertThat(read(key, used.toString()).node().data()).isEqualTo(used);
        assertThat(read(key, used.toString()).notices()).hasSize(1);
    }

    @Test
    void parkingTakesEveryFlagAndNoMistypedOne() {
        String key = "mpreg.queue.park";
        assertThat(read(key, "1").node().queue()).isEqualTo(read(key, "#").node().queue());
        assertThat(read(key, "none").node().queue()).isEqualTo(read(key, "false").node().queue());
        assertRefused(key, "ture", "flase", "enabled");
    }
}
