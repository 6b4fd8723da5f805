package io.mpreg.it.contract;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.mpreg.wire.json.Json;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.zip.ZipFile;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.ArquillianExtension;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The numbers of the sample application match an independent count. */
@ExtendWith(ArquillianExtension.class)
@RunsOn(SharedNode.PLAIN)
public class DeskIT {

    @Deployment(name = "desk", order = 2, testable = false)
    public static WebArchive desk() {
        return Artefacts.sample();
    }

    @Test
    void theNumbersAreThoseOfTheFeed() throws Exception {
        Map<String, Object> summary = complete();
        List<Map<?, ?>> features = features();

        assertThat(summary).containsEntry("events", 1707L).containsEntry("total", 1707L);
        Map<String, Long> byNetwork = new TreeMap<>();
        features.forEach(f -> byNetwork.merge((String) f.get("net"), 1L, Long::sum));
        assertThat(summary.get("byNetwork")).isEqualTo(byNetwork);
        assertThat(byNetwork).containsEntry("ci", 386L).containsEntry("us", 168L);

        long strong = features.stream().filter(f -> magnitude(f) >= 4.5).count();
        assertThat(strong).isEqualTo(85);
        assertThat(summary.get("alerts")).isEqualTo(Map.of("sent", strong, "acknowledged", strong));

        List<Double> strongest =
                features.stream()
                        .map(DeskIT::magnitude)
                        .sorted(Comparator.reverseOrder())
                        .limit(10)
                        .collect(Collectors.toList());
        List<Double> shown =
                list(requireNonNull(summary.get("strongest"))).stream()
                        .map(q -> requireNonNull((Number) q.get("magnitude")).doubleValue())
                        .collect(Collectors.toList());
        assertThat(shown).isEqualTo(strongest);
    }

    @Test
    void theStrongestHasAnAirportAndAWholeTimeline() throws Exception {
        Map<String, Object> summary = complete();

        Map<?, ?> first = list(requireNonNull(summary.get("strongest"))).get(0);
        assertThat(first.get("place")).isEqualTo("22km NNE of Hualian, Taiwan");
        Map<?, ?> airport = requireNonNull((Map<?, ?>) first.get("nearestAirport"));
        assertThat(airport.get("iata")).as("nearest U.S. airport to Taiwan").isEqualTo("ROR");

        List<Object> types =
                list(requireNonNull(summary.get("timeline"))).stream()
                        .map(e -> (Object) e.get("type"))
                        .collect(Collectors.toList());
        assertThat(types)
                .containsSubsequence(
                        "message.published",
                        "queue.enqueued",
                        "queue.delivered",
                        "rpc.started",
                        "rpc.completed",
                        "queue.enqueued",
                        "queue.delivered",
                        "queue.acknowledged");
        Map<?, ?> cache = requireNonNull((Map<?, ?>) summary.get("cache"));
        assertThat(requireNonNull((Number) cache.get("hitRate")).doubleValue()).isBetween(0.5, 1.0);
    }

    @Test
    void aRebuildThatIsStartedTwiceEndsWithTheSameFigures() throws Exception {
        Map<String, Object> before = complete();

        for (int press = 0; press < 2; press++) {
            assertThat(RestClient.send("POST", "/desk/api/rebuild", "").statusCode())
                    .isEqualTo(204);
        }

        Map<String, Object> after = complete();
        assertThat(after).containsEntry("rebuilds", 2L);
        for (String figure : List.of("events", "byNetwork", "byClass", "strongest", "alerts")) {
            assertThat(after).containsEntry(figure, before.get(figure));
        }
        assertThat(Node.json(RestClient.API + "/queues/alerts")).containsEntry("sent", 85L);
    }

    @Test
    void thePageIsServed() throws Exception {
        assertThat(Node.get("/desk/")).contains("Earthquake desk");
        assertThat(Node.get("/desk/desk.js")).contains("api/summary");
    }

    private static Map<String, Object> complete() {
        return await().atMost(Duration.ofMinutes(2))
                .pollInterval(Duration.ofMillis(500))
                .ignoreExceptions()
                .until(
                        () -> Node.json("/desk/api/summary"),
                        summary -> "COMPLETE".equals(summary.get("state")));
    }

    private static double magnitude(Map<?, ?> feature) {
        return requireNonNull((Number) feature.get("mag")).doubleValue();
    }

    /** Reads network and magnitude of every event from the application's data. */
    private static List<Map<?, ?>> features() throws Exception {
        try (ZipFile war = new ZipFile(System.getProperty("mpreg.test.sample"));
                InputStream in =
                        war.getInputStream(war.getEntry("WEB-INF/classes/desk/earthquakes.json"))) {
            Map<?, ?> feed = requireNonNull((Map<?, ?>) Json.parse(in.readAllBytes()));
            List<Map<?, ?>> features = new ArrayList<>();
            for (Map<?, ?> feature : list(requireNonNull(feed.get("features")))) {
                Map<?, ?> properties = requireNonNull((Map<?, ?>) feature.get("properties"));
                Map<String, Object> kept = new LinkedHashMap<>();
                kept.put("net", properties.get("net"));
                kept.put("mag", properties.get("mag"));
                features.add(kept);
            }
            return features;
        }
    }

    @SuppressWarnings("unchecked")
    private static List<Map<?, ?>> list(Object value) {
        return (List<Map<?, ?>>) value;
    }
}
