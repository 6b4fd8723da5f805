package io.mpreg.engine.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.engine.node.NodeIdentity;
import io.mpreg.engine.node.NodeSettings;
import io.mpreg.engine.node.SimulatedFederation;
import java.util.List;
import org.junit.jupiter.api.Test;

class RestLinksTest extends RestFixture {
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
            assertThat(scrape()).contains("mpreg_link_up{cluster=\"b\"} 1");
            send(200, "POST /breakers/link:b/open");
            clusters.advance(1_000);
            assertThat(only("/breakers")).containsEntry("state", "OPEN");
            assertThat(only("/links")).containsEntry("up", false);
        }
    }
}
