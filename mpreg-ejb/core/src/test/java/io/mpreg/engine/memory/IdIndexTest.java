package io.mpreg.engine.memory;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class IdIndexTest {

    private record Value(String id, int version) {}

    private final IdIndex<Value> index = new IdIndex<>(Value::id);

    @Test
    void behavesLikeAMapWhileBlocksSplitAndVanish() {
        Map<String, Value> model = new HashMap<>();
        Random random = new Random(1);
        for (int step = 1; step <= 30_000; step++) {
            String id = Integer.toString(random.nextInt(3_000)).substring(random.nextInt(2));
            Value value = new Value(id, step);
            switch (random.nextInt(4)) {
                case 0 -> assertThat(index.remove(id)).isEqualTo(model.remove(id));
                case 1 -> assertThat(index.get(id)).isEqualTo(model.get(id));
                default -> assertThat(index.put(value)).isEqualTo(model.put(id, value));
            }
            if (step % 5_000 == 0) {
                index.removeIf(one -> one.id().compareTo(id) < 0);
                model.keySet().removeIf(one -> one.compareTo(id) < 0);
            }
            assertThat(index.size()).isEqualTo(model.size());
        }
    }

    @Test
    void keepsAValueThatTookTheIdDuringARemoval() {
        Value successor = new Value("a", 2);
        index.put(new Value("a", 1));
        index.removeIf(old -> index.put(successor) != null);
        assertThat(index.get("a")).isSameAs(successor);
    }
}
