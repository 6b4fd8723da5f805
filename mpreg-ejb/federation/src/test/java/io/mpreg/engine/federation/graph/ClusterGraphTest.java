package io.mpreg.engine.federation.graph;

import static io.mpreg.api.federation.HopStrategy.LOAD_BALANCED;
import static io.mpreg.api.federation.HopStrategy.LOWEST_LATENCY;
import static io.mpreg.api.federation.HopStrategy.REDUNDANT_PATHS;
import static io.mpreg.api.federation.HopStrategy.SHORTEST_PATH;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.MpregProtocolException;
import io.mpreg.api.federation.FederationPlan;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Routes follow the measured links, and bad neighbours do not disturb them. */
class ClusterGraphTest {

    private final LinkedGraphs net = new LinkedGraphs();

    @Test
    void eachStrategyTakesItsPath() {
        net.link("a-d:90 a-b:10 b-d:20");
        assertThat(net.paths("a", "d", SHORTEST_PATH)).isEqualTo("d");
        assertThat(net.paths("a", "d", LOWEST_LATENCY)).isEqualTo("b>d");
        assertThat(net.paths("a", "d", REDUNDANT_PATHS)).isEqualTo("b>d d");
        assertThat(
                        Stream.generate(() -> net.paths("a", "d", LOAD_BALANCED))
                                .limit(100)
                                .filter("d"::equals)
                                .count())
                .isBetween(23L, 27L);
        assertThat(net.paths("a", "a", SHORTEST_PATH)).isEmpty();
    }

    @Test
    void redundantPathsAreFoundWhereTheBestPathBlocksASecond() {
        net.link("a-b b-c c-d a-c:10 b-d:20");
        assertThat(net.paths("a", "d", REDUNDANT_PATHS)).isEqualTo("c>d b>d");
    }

    @Test
    void aFullOrLossyLinkIsTheLastResort() {
        net.link("a-b a-c c-b a-d c-d");
        for (int i = 0; i < 15; i++) {
            net.at("a").utilisation("b", 1);
            net.at("a").heartbeatLost("d");
        }
        net.advance(1);
        assertThat(net.paths("a", "b", SHORTEST_PATH)).isEqualTo("c>b");
        assertThat(net.paths("a", "d", LOAD_BALANCED)).isEqualTo("c>d");
        net.cut("a", "c");
        assertThat(net.paths("a", "b", SHORTEST_PATH)).isEqualTo("b");
    }

    @Test
    void aDetourIsTakenAtOnceAndARestoredLinkIsHeldDown() {
        net.link("a-b a-c c-b");
        long version = net.at("a").version();
        net.cut("a", "b");
        assertThat(net.at("a").version()).isNotEqualTo(version);
        assertThat(net.paths("a", "b", SHORTEST_PATH)).isEqualTo("c>b");
        net.link("a-b");
        assertThat(net.paths("a", "b", SHORTEST_PATH)).isEqualTo("c>b");
        net.advance(3);
        assertThat(net.paths("a", "b", SHORTEST_PATH)).isEqualTo("b");
    }

    @Test
    void aLinkThatFlapsEverySecondIsDamped() {
        net.link("a-b b-c c-d");
        flap(4);
        long version = net.at("a").version();
        flap(20);
        assertThat(net.at("b").isDamped("c")).isTrue();
        assertThat(net.at("a").version()).isEqualTo(version);
        assertThat(net.paths("a", "d", SHORTEST_PATH)).isEqualTo("b>c>d");
        net.cut("b", "c");
        net.advance(3);
        assertThat(net.at("a").reachable()).containsExactly("b");
        net.advance(30);
        assertThat(net.at("b").isDamped("c")).isFalse();
    }

    private void flap(int times) {
        for (int i = 0; i < times; i++) {
            net.cut("b", "c");
            net.advance(1);
            net.link("b-c");
        }
    }

    @Test
    void silenceAgesEdgesAndOnlyLostClustersAreForgotten() {
        net.link("a-b b-c a-d");
        net.cut("a", "d");
        net.time.advance(Duration.ofMinutes(10));
        net.at("a").poll();
        FederationPlan plan = net.at("a").planner().plan();
        assertThat(plan.clusters()).containsExactly("a", "b", "c");
        assertThat(plan.edges())
                .hasSize(4)
                .allMatch(edge -> edge.avoided() != edge.from().equals("a"));
    }

    @Test
    void forgedAndMalformedAnnouncementsChangeNoRoute() {
        net.link("a-b a-c c-d");
        ClusterGraph a = net.at("a");
        for (byte[] bad :
                List.of(
                        new byte[0],
                        new byte[] {1, 1, 9},
                        claim("c", List.of(), List.of()),
                        claim("b", List.of("x", "b"), List.of()),
                        claim("b", List.of("x y"), List.of()))) {
            assertThatThrownBy(() -> a.receive("b", bad))
                    .isInstanceOf(MpregProtocolException.class)
                    .hasMessageContaining("cluster b");
        }
        a.receive("stranger", claim("stranger", List.of(), List.of("a")));
        a.receive("b", claim("b", List.of("a", "x"), List.of("a")));
        a.receive(
                "b",
                claim(
                        "b",
                        List.of("x"),
                        IntStream.range(0, Neighbour.MAX_SIZE)
                                .mapToObj(Integer::toString)
                                .toList()));
        a.receive("b", claim("b", List.of(), List.of("a", "c")));
        a.receive("b", claim("b", List.of("c"), List.of("b")));
        assertThat(a.refusedAnnouncements()).isEqualTo(2);
        assertThat(a.reachable()).containsExactly("b", "c", "d");
        assertThat(net.paths("a", "c", REDUNDANT_PATHS)).isEqualTo("c");
    }

    private static byte[] claim(String sender, List<String> path, List<String> neighbours) {
        SortedMap<String, EdgeMetrics> links = new TreeMap<>();
        neighbours.forEach(name -> links.put(name, new EdgeMetrics(0, 0, 1, 0, 0, false)));
        return new PathUpdate(
                        List.of(new Announcement("", path, 7, Long.MAX_VALUE, links, List.of())),
                        List.of())
                .encode(sender, 0);
    }
}
