package io.mpreg.engine.federation;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregClient;
import io.mpreg.api.Payload;
import io.mpreg.api.federation.FederationMode;
import io.mpreg.api.federation.FederationRule;
import io.mpreg.api.federation.LinkStatus;
import io.mpreg.engine.RecordCopy;
import io.mpreg.engine.federation.spi.FederationPort;
import io.mpreg.engine.federation.spi.FederationSettings;
import io.mpreg.engine.federation.spi.NeighbourSettings;
import io.mpreg.engine.gate.AccessSettings;
import io.mpreg.engine.gate.Action;
import io.mpreg.engine.gate.GateSettings;
import io.mpreg.engine.gate.PermissionRule;
import io.mpreg.engine.gate.PublicPage;
import io.mpreg.engine.gate.RoleNames;
import io.mpreg.engine.gate.Subject;
import io.mpreg.engine.metric.Metric;
import io.mpreg.engine.node.SimulatedFederation;
import io.mpreg.engine.topic.TopicPattern;
import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class FederationTermsTest extends FederationFixture {

    private String refusal(String node, String cluster) {
        world.advance(100);
        assertThat(world.link(node, cluster).state()).isEqualTo(LinkStatus.State.DOWN);
        return world.link(node, cluster).lastError();
    }

    @Test
    void theModeDecidesWhichClustersMayLink() {
        world.start(
                "strict",
                with(
                        SimulatedFederation.linked("a"),
                        FederationMode.STRICT_ISOLATION,
                        true,
                        9,
                        1 << 20));
        start("explicit", "");
        world.start(
                "open",
                with(SimulatedFederation.linked(""), FederationMode.PERMISSIVE, true, 9, 1 << 20));
        start("a", "strict explicit open");

        assertThat(refusal("a", "strict")).contains("MPREG-1403", "STRICT_ISOLATION");
        assertThat(refusal("a", "explicit")).contains("mpreg.federation.link.a");
        assertThat(world.port("a").status().reachable()).containsExactly("open");
        assertThat(world.node("a").metrics().recent().series(Metric.LINK_UP)).hasSize(3);
    }

    @Test
    void aClusterNeedsTheUserOfItsNameAndMustBeTheOneThatWasDialled() {
        accepting("b", NeighbourSettings.of());
        accepting("c", new NeighbourSettings(List.of(), "CN=a", Map.of(), Map.of(), 0, 1));
        accepting("e", new NeighbourSettings(List.of(), "CN=a", Map.of(), Map.of(), 0, 1));
        world.login("a", "CN=a");
        Map<String, NeighbourSettings> links =
                new HashMap<>(SimulatedFederation.linked("b c").links());
        links.put("d", NeighbourSettings.of(URI.create("sim:e")));
        world.start("a", FederationSettings.of(links, List.of()));

        assertThat(refusal("a", "b")).contains("may not claim that name");
        assertThat(refusal("a", "d")).contains("configured for cluster 'd'");
        assertThat(world.port("a").status().reachable()).containsExactly("c");
    }

    @Test
    void theRateDropsUnguaranteedMessagesAndDelaysTheOthers() {
        MpregClient a = start("a", "b", QUAKES);
        accepting("b", new NeighbourSettings(List.of(), "", Map.of(), Map.of(), 30, 1));
        List<Integer> got = subscribe("b", "quakes.#");
        upTo(40).forEach(i -> a.topics().publish("quakes.strong", i));
        world.advance(10);
        assertThat(world.link("b", "a").dropped()).containsEntry("rate", 10L);

        upTo(5).forEach(i -> a.topics().publish(sure(30 + i)));
        world.advance(5_000);
        assertThat(got).isEqualTo(upTo(32));
        world.until(() -> got.equals(upTo(35)));
    }

    @Test
    void permissionsApplyToTheUserOfTheSourceCluster() {
        MpregClient a = start("a", "b", QUAKES);
        PermissionRule denial =
                new PermissionRule(
                        "no-a",
                        false,
                        List.of(Action.PUBLISH),
                        List.of(TopicPattern.of("quakes.strong")),
                        List.of(new Subject(Subject.Kind.USER, "cluster:a")),
                        List.of());
        world.change(
                s ->
                        RecordCopy.of(s)
                                .with(
                                        "gate",
                                        RecordCopy.of(GateSettings.defaults())
                                                .with("maxPayload", 1 << 20)
                                                .with(
                                                        "access",
                                                        new AccessSettings(
                                                                false,
                                                                false,
                                                                RoleNames.ALL,
                                                                List.of(denial),
                                                                PublicPage.defaults(),
                                                                10,
                                                                1,
                                                                false))
                                                .build())
                                .build());
        start("b", "a");
        List<Integer> got = subscribe("b", "quakes.#");

        a.topics().publish("quakes.strong", 0);
        a.topics().publish(sure(1));
        a.topics().publish("quakes.weak", 2);
        world.advance(50);

        assertThat(got).containsExactly(2);
        assertThat(world.link("b", "a").dropped()).containsEntry("refused", 2L);
        assertThat(a.queues().deadLetters("mpreg.federation.link.b", 1).get(0).reason())
                .contains("no-a");
    }

    @Test
    void aStalledLinkDropsBeyondItsBufferAndIsClosed() {
        MpregClient a =
                world.start(
                        "a",
                        with(
                                SimulatedFederation.linked("b", QUAKES),
                                FederationMode.EXPLICIT_BRIDGING,
                                true,
                                9,
                                1 << 20));
        start("b", "a");
        subscribe("b", "quakes.#");
        world.silence("a", "b");
        for (int i = 0; i < 80; i++) {
            a.topics().publish("quakes.map", new Payload("image/png", new byte[100_000]));
            world.advance(1);
        }
        world.advance(12_000);

        LinkStatus link = world.link("a", "b");
        assertThat(link.state()).isEqualTo(LinkStatus.State.DOWN);
        assertThat(link.bytesSent()).isLessThan(4_400_000);
        assertThat(
                        link.forwarded()
                                + link.dropped().get("overflow")
                                + link.dropped().get("no-route"))
                .isEqualTo(80);
    }

    @Test
    void rulesThatLoopOrCannotActAreRefused() {
        start("b", "a c", QUAKES.to("c"));
        start("c", "b", QUAKES.to("a"));
        start("a", "b", FederationRule.of("fixed", "x"));
        world.advance(100);
        FederationPort a = world.port("a");

        Map.of(
                        "closes a loop",
                        QUAKES.to("b"),
                        "would loop",
                        QUAKES.to("a"),
                        "stay in their cluster",
                        QUAKES.mapPrefix("", "mpreg"),
                        "begins with",
                        QUAKES.mapPrefix("orders", ""),
                        "no wildcards",
                        QUAKES.mapPrefix("*", ""),
                        "letters",
                        QUAKES.to("b c"))
                .forEach(
                        (text, rule) ->
                                assertFails(ErrorCode.BAD_REQUEST, text, () -> a.put(rule)));
        assertFails(ErrorCode.CONFLICT, "is configured", () -> a.remove("fixed"));
        assertFails(
                ErrorCode.BAD_CONFIGURATION,
                "mpreg.federation.rule.own",
                () -> start("d", "", FederationRule.of("own", "mpreg.#")));
        assertThat(a.rules()).hasSize(1);
    }

    @Test
    void anyNodeChangesRulesAndBreakersForTheWholeCluster() {
        List.of("a-1", "a-2").forEach(node -> start(node, "b"));
        start("b", "a-1 a-2");
        world.advance(4_000);
        FederationPort standby = world.port("a-2");
        standby.put(QUAKES);
        assertThat(world.port("a-1").remove("quakes")).isTrue();
        assertThat(standby.remove("quakes")).isFalse();

        standby.breaker("b", true);
        world.kill("a-1");
        world.advance(4_000);
        assertThat(world.port("b").status().reachable()).isEmpty();
        assertThat(world.link("a-2", "b").breaker()).isEqualTo("OPEN");
        standby.breaker("b", false);
        world.until(() -> standby.status().reachable().contains("b"));
        assertFails(ErrorCode.NOT_FOUND, "z", () -> standby.breaker("z", true));
    }

    @Test
    void aRestartedGatewayTakesNoMessageBeforeItKnowsItsCluster() {
        MpregClient a = start("a", "b-1", QUAKES);
        world.start(
                "b-2",
                with(
                        SimulatedFederation.linked("a"),
                        FederationMode.EXPLICIT_BRIDGING,
                        false,
                        9,
                        1 << 20));
        List<Integer> got = subscribe("b-2", "quakes.#");
        a.topics().publish(sure(1));

        start("b-1", "a");
        world.until(() -> queued("a", "b") == 0);
        assertThat(got).containsExactly(1);
    }
}
