package io.mpreg.engine.route;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.NodeInfo;
import io.mpreg.engine.topic.TopicName;
import io.mpreg.engine.topic.TopicPattern;
import java.util.Random;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

class ReceiverProbeTest {

    private static final String[] PATTERNS = {
        "#", "mpreg.#", "mpreg.cache.events.r.put", "mpreg.cache.events.*.put", "other.topic", "a.#"
    };

    private static Interest interest(String id) {
        return new StubInterest(InterestKind.HANDLER, id, Reach.LOCAL);
    }

    @Test
    void itAnswersAsTheRouterDoesWhateverComesAndGoes() {
        long seed = 11;
        Random random = new Random(seed);
        UnifiedRouter router = new UnifiedRouter(new NodeInfo("n", "c", "test"));
        TopicName topic = TopicName.of("mpreg.cache.events.r.put");
        BooleanSupplier audience = router.audience(topic, MessageKind.CACHE);
        Interest[] registered = new Interest[PATTERNS.length];
        for (int step = 0; step < 5_000; step++) {
            int at = random.nextInt(PATTERNS.length);
            TopicPattern pattern = TopicPattern.of(PATTERNS[at]);
            if (registered[at] == null) {
                registered[at] = interest("i" + step);
                router.add(pattern, registered[at]);
            } else {
                router.remove(pattern, registered[at]);
                registered[at] = null;
            }
            for (int look = random.nextInt(3); look >= 0; look--) {
                assertThat(audience.getAsBoolean())
                        .as("seed %d, step %d", seed, step)
                        .isEqualTo(router.reachesAnyone(topic, MessageKind.CACHE));
            }
        }
    }
}
