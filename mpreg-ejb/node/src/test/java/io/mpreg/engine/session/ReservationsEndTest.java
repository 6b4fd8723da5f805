package io.mpreg.engine.session;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Cache reservations that a client never fills are released. */
class ReservationsEndTest {

    private static String reserve(WireClient client, String key) {
        return (String)
                client.ok("cache.get", "region", "r", "key", key, "reserve", true)
                        .get("reservation");
    }

    private static Object stored(WireClient client, String key, String reservation) {
        return client.ok(
                        "cache.put",
                        "region",
                        "r",
                        "key",
                        key,
                        "value",
                        1,
                        "reservation",
                        reservation)
                .get("stored");
    }

    @Test
    void theOldestGoWhenThereAreTooManyAndAllAfterATime() {
        try (SessionNode node = new SessionNode()) {
            WireClient client = node.connect();
            List<String> places = new ArrayList<>();
            for (int i = 0; i <= 1024; i++) {
                places.add(reserve(client, "k" + i));
            }
            assertThat(stored(client, "k0", places.get(0))).isEqualTo(false);
            assertThat(stored(client, "k1", places.get(2))).as("another key's").isEqualTo(false);
            assertThat(stored(client, "k1", places.get(1))).isEqualTo(true);
            assertThat(stored(client, "k1", places.get(1))).as("used").isEqualTo(false);
            assertThat(stored(node.connect(), "k2", places.get(2)))
                    .as("of another connection")
                    .isEqualTo(false);
            node.time.advance(Duration.ofMinutes(10));
            node.settle();
            WireClient later = node.connect();
            String place = reserve(later, "k9");
            assertThat(later.ok("cache.release", "region", "r", "key", "k9", "reservation", place))
                    .containsEntry("released", true);
            assertThat(stored(later, "k9", place)).isEqualTo(false);
        }
    }
}
