package io.mpreg.concurrent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class GathererTest {

    private final List<List<String>> finished = new ArrayList<>();
    private final Gatherer<List<String>> gatherer = new Gatherer<>(ArrayList::new, finished::add);

    @Test
    void theOutermostActionCollectsForThoseInside() {
        gatherer.during(
                () -> {
                    gatherer.current().add("a");
                    gatherer.during(() -> gatherer.current().add("b"));
                    assertThat(finished).isEmpty();
                });
        assertThat(finished).containsExactly(List.of("a", "b"));
        assertThat(gatherer.current()).isNull();
    }

    @Test
    void effectsOfAFailedActionAreNotLost() {
        assertThatThrownBy(
                        () ->
                                gatherer.during(
                                        () -> {
                                            gatherer.current().add("a");
                                            throw new IllegalStateException("on purpose");
                                        }))
                .isInstanceOf(IllegalStateException.class);
        assertThat(finished).containsExactly(List.of("a"));
        assertThat(gatherer.current()).isNull();
    }
}
