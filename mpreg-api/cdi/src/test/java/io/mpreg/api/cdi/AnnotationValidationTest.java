package io.mpreg.api.cdi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.cache.MpregCached;
import io.mpreg.api.cdi.fake.MemoryNode;
import io.mpreg.api.topic.MpregSubscribe;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.se.SeContainer;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Validation refuses members without effect, and accepts documented key expressions. */
class AnnotationValidationTest {

    @ApplicationScoped
    public static class UselessHeader {
        @MpregSubscribe(value = "prices", keyHeader = "article")
        public void price(String text) {}
    }

    @Test
    void aKeyHeaderWithoutCoalescingIsRefused() {
        assertThatThrownBy(() -> Container.of(UselessHeader.class).close())
                .hasMessageContaining("keyHeader has no effect");
    }

    @ApplicationScoped
    public static class ConcreteMap {
        @MpregCached(region = "r", key = "{order.id}")
        @SuppressWarnings("NonApiType") // the concrete type is the case under test
        public int find(TreeMap<String, String> order) {
            return 1;
        }
    }

    @Test
    void aKeyMayNameAnEntryOfAConcreteMapType() {
        try (MemoryNode node = MemoryNode.published("n");
                SeContainer container = Container.of(ConcreteMap.class)) {
            container.select(ConcreteMap.class).get().find(new TreeMap<>(Map.of("id", "o1")));
            assertThat(node.caches.get("r").entries).containsOnlyKeys("o1");
        }
    }
}
