package io.mpreg.engine.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.engine.node.SimulatedFederation;
import io.mpreg.engine.system.NodeIdentity;
import io.mpreg.engine.system.NodeSettings;
import java.util.List;
import org.junit.jupiter.api.Test;

class RestLinksTest extends RestFixture {
    @Test
    void theLinksAreListedWhileTheirGatewayIsSilent() {
        start();
        try (SimulatedFederation clusters = new SimulatedFederation(1)) {
            clusters.start("a-1", SimulatedFederation.linked("b"));
            clusters.start("a-2", SimulatedFederation.linked("b"));
            clusters.start("b", SimulatedFederation.linked("a-1 a-2"));
            clusters.advance(5_000);
            doors.put(
                    "a",
                    new Administration(
                            clusters.node("a-2"),
                            NodeSettings.defaults(new NodeIdentity("a", "a"), data),
                            nodes.network().group("a").platform(),
                            List.of()));
            assertThat(only("/links")).containsEntry("node", "a-1").containsEntry("up", true);
            clusters.kill("a-1");
            assertThat(get("/links"))
                    .containsEntry("total", 1L)
                    .containsEntry("unanswered", List.of("a-1"));
        }
    }

    @Test
    void aLinkIsShownAndItsBreakerOpened() {
        start();
        try (SimulatedFederation clusters = new SimulatedFederation(1)) {
            clusters.start("a", SimulatedFederation.linked("b"));
            clusters.start("b", SimulatedFederation.linked("a"));
            clusters.advance(5_000);
            doors.put(
                    "a",
                    new Administration(
                            clusters.node("a"),
                            NodeSettings.defaults(new NodeIdentity("a", "a"), data),
                            nodes.network().group("a").platform(),
                            List.of()));
            assertThat(only("/links")).containsEntry("cluster", "b").containsEntry("up", true);
            assertThat(get("/links").list("edges"))
                    .isNotEmpty()
                    .isEqualTo(get("/federation/plan").list("edges"));
            assertThat(scrape()).contains("mpreg_link_up{cluster=\"b\",remote_cluster=\"b\"} 1");
            send(200, "POST /breakers/link:b/open");
            clusters.advance(1_000);
            assertThat(only("/breakers")).containsEntry("state", "OPEN");
            assertThat(only("/links")).containsEntry("up", false);
        }
    }
}
