package io.mpreg.engine.federation;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.engine.federation.core.FederationEvents;
import io.mpreg.engine.node.ConfigKeys;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.logging.Logger;
import org.junit.jupiter.api.Test;

/** Link queues ignored mpreg.queue.replicas without a word. */
class LinkQueueReplicasTest extends FederationFixture {
    @Test
    void theLogNamesEachLinkQueueForWhichReplicasAreConfigured() {
        Map<String, String> keys =
                Map.of(
                        "mpreg.node.cluster",
                        "a",
                        "mpreg.queue.replicas",
                        "mpreg.federation.link.c=1, mpreg.federation.link.*=3");
        world.change(preset -> ConfigKeys.read(keys).node());
        List<Object> logged = new ArrayList<>();
        Logger log = Logger.getLogger(FederationEvents.class.getName());
        log.setFilter(line -> logged.add(line.getParameters()[1]));
        try {
            start("a", "b c", QUAKES);
            world.advance(10);
        } finally {
            log.setFilter(null);
        }
        assertThat(logged)
                .contains("queue 'mpreg.federation.link.b' is not replicated")
                .doesNotContain("queue 'mpreg.federation.link.c' is not replicated");
    }
}
