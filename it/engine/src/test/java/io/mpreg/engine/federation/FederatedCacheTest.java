package io.mpreg.engine.federation;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.MpregClient;
import io.mpreg.api.Payload;
import io.mpreg.api.cache.CacheClient;
import io.mpreg.api.cache.PutOptions;
import io.mpreg.api.cache.RegionSpec;
import io.mpreg.api.federation.FederationKind;
import io.mpreg.api.federation.FederationMode;
import io.mpreg.api.federation.FederationRule;
import io.mpreg.engine.node.SimulatedFederation;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class FederatedCacheTest extends FederationFixture {

    private static final FederationRule PRICES =
            FederationRule.of("prices", "prices").kinds(FederationKind.CACHE);

    private CacheClient replicated(String node) {
        CacheClient region = world.client(node).cache("prices");
        region.configure(RegionSpec.defaults().mode(RegionSpec.Mode.REPLICATED));
        return region;
    }

    @Test
    void changesInvalidateTheRegionElsewhereAlsoAfterACut() {
        MpregClient a = chain(PRICES);
        MpregClient c = world.client("c");
        List<String> events = new ArrayList<>();
        c.topics()
                .subscribe(
                        "mpreg.federation.cluster.a.cache.*",
                        Payload.class,
                        event -> events.add(event.topic()));
        List.of("written", "kept").forEach(key -> c.cache("prices").put(key, 1));
        c.cache("prices").put("tagged", 1, PutOptions.NONE.tags("t"));
        c.cache("other").put("written", 1);
        world.cut("b", "c");

        a.cache("prices").put("written", 2);
        a.cache("prices").invalidateTag("t");
        a.cache("other").put("written", 2);
        world.heal();
        world.advance(1_000);

        assertThat(List.of("written", "kept", "tagged"))
                .filteredOn(key -> c.cache("prices").get(key, Integer.class).isPresent())
                .containsExactly("kept");
        assertThat(c.cache("other").get("written", Integer.class)).contains(1);
        assertThat(events).hasSize(2).containsOnly("mpreg.federation.cluster.a.cache.prices");
    }

    @Test
    void replicatedRegionsShareValuesAndAnOlderWriteNeverWins() {
        start("a", "b-1", PRICES);
        List.of("b-1", "b-2").forEach(node -> start(node, "a", PRICES));
        world.advance(4_000);
        CacheClient a = replicated("a");
        CacheClient b = replicated("b-2");
        a.put("k", 1);
        world.advance(100);
        assertThat(b.get("k", Integer.class)).contains(1);

        world.cut("a", "b");
        a.put("k", 2);
        world.advance(10);
        b.put("k", 3);
        world.heal();
        world.advance(2_000);

        assertThat(a.get("k", Integer.class)).contains(3);
        assertThat(b.get("k", Integer.class)).isEmpty();
    }

    @Test
    void aChangeThatTheFullLinkQueueRefusesInvalidatesTheWholeRegionLater() {
        CacheClient a =
                world.start(
                                "a",
                                with(
                                        SimulatedFederation.linked("b", PRICES),
                                        FederationMode.EXPLICIT_BRIDGING,
                                        true,
                                        1,
                                        1 << 20))
                        .cache("prices");
        a.put("first", 1);
        a.put("eu.lost", 1);
        CacheClient b = start("b", "a").cache("prices");
        b.put("eu.lost", 0);
        world.advance(2_000);

        assertThat(b.get("eu.lost", Integer.class)).isEmpty();
    }
}
