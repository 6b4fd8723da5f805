package io.mpreg.engine.memory;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RecentMapTest {

    @Test
    void aMapOfTheLastAddedForgetsTheFirstKeyAlthoughItWasUsed() {
        assertThat(afterUsingTheFirstOfThree(RecentMap.lastAdded(2))).containsExactly("b", "c");
    }

    @Test
    void aMapOfTheLastUsedForgetsTheKeyThatWasIdleLongest() {
        assertThat(afterUsingTheFirstOfThree(RecentMap.lastUsed(2))).containsExactly("a", "c");
    }

    @Test
    void aSetTakesAForgottenElementAsNew() {
        Set<String> set = RecentMap.setOfLastAdded(2);
        set.addAll(List.of("a", "b", "c"));

        assertThat(set.add("b")).isFalse();
        assertThat(set.add("a")).isTrue();
    }

    private static Set<String> afterUsingTheFirstOfThree(Map<String, Integer> map) {
        map.put("a", 1);
        map.put("b", 2);
        map.put("a", 3);
        map.computeIfAbsent("c", key -> 4);
        return map.keySet();
    }
}
