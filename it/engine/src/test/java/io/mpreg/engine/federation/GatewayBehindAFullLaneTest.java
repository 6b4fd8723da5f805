package io.mpreg.engine.federation;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.MpregClient;
import io.mpreg.api.cache.CacheClient;
import io.mpreg.api.cache.RegionSpec;
import io.mpreg.api.federation.FederationKind;
import io.mpreg.api.federation.FederationRule;
import io.mpreg.engine.cluster.FullLanes;
import io.mpreg.engine.cluster.spi.Lane;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A full lane between two nodes of a cluster delays what a gateway must know, and loses none. */
@Tag("slow")
class GatewayBehindAFullLaneTest extends FederationFixture {

    private void block(String from, String to, Lane lane) {
        world.network().pause(to);
        FullLanes.fill(world.node(from).cluster().orElseThrow(), to, lane);
    }

    private long storedIds(String node) {
        return world.stateRecords(node, "arrived");
    }

    @Test
    void aStandbyGatewayStoresTheIdsOfArrivals() {
        MpregClient a = start("a", "b-1", QUAKES);
        List.of("b-1", "b-2").forEach(node -> start(node, "a"));
        world.advance(4_000);
        List<Integer> got = subscribe("b-1", "quakes.#");
        long before = storedIds("b-2");

        block("b-1", "b-2", Lane.BULK);
        a.topics().publish(sure(0));
        world.advance(200);
        assertThat(got).containsExactly(0);
        world.network().resume("b-2");
        world.advance(1_000);

        assertThat(storedIds("b-2")).isGreaterThan(before);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 5_000})
    void anOlderValueOfAnotherClusterNeverWins(int changesBefore) {
        FederationRule prices = FederationRule.of("prices", "prices").kinds(FederationKind.CACHE);
        start("a", "b-1", prices);
        List.of("b-1", "b-2").forEach(node -> start(node, "a", prices));
        world.advance(4_000);
        CacheClient a = world.client("a").cache("prices");
        CacheClient b = world.client("b-2").cache("prices");
        List.of(a, b)
                .forEach(c -> c.configure(RegionSpec.defaults().mode(RegionSpec.Mode.REPLICATED)));
        world.cut("a", "b");
        a.put("k", 2);
        world.advance(10);

        block("b-2", "b-1", Lane.INVALIDATION);
        for (int i = 0; i < changesBefore; i++) {
            b.put("other", i);
        }
        b.put("k", 3);
        world.network().resume("b-1");
        world.advance(1_000);
        world.heal();
        world.advance(4_000);

        assertThat(b.get("k", Integer.class)).isEmpty();
    }
}
