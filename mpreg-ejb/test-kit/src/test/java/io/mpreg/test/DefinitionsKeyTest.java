package io.mpreg.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.cache.MpregRegion;
import io.mpreg.api.queue.MpregConsumer;
import io.mpreg.api.route.MpregBinding;
import io.mpreg.engine.definitions.NodeDefinitions;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.node.LocalNode;
import io.mpreg.engine.queue.MemoryStore;
import io.mpreg.engine.system.NodeStores;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DefinitionsKeyTest {

    @TempDir Path folder;

    @Singleton
    @MpregRegion(name = "prices", maxEntries = 5)
    @MpregBinding(queue = "audit", patterns = "orders.#")
    public static class Shop {

        @MpregConsumer(queue = "mail")
        public void send(String letter) {}
    }

    @Singleton
    public static class SmallerShop {

        @MpregConsumer(queue = "mail")
        public void send(String letter) {}
    }

    @Test
    void pruningSparesWhatAnApplicationDeclaredAtItsLastStart() {
        GivenKeys keys = new GivenKeys(Map.of());
        try (VirtualPlatform platform = new VirtualPlatform();
                LocalNode node =
                        LocalNode.start(
                                keys.node(),
                                platform.platform(),
                                new NodeStores(new MemoryStore()))) {
            NodeDefinitions definitions = new NodeDefinitions(node, Caller.NODE);
            for (Class<?> bean : List.of(Shop.class, SmallerShop.class)) {
                BeanContainer beans = BeanContainer.start(node, platform, keys, bean);
                platform.settle();
                beans.close();

                assertThat(definitions.survey().kept().keySet())
                        .isEqualTo(
                                bean == Shop.class
                                        ? Set.of(
                                                "queue mail",
                                                "queue audit",
                                                "binding audit orders.#",
                                                "region prices")
                                        : Set.of("queue mail"));
            }
        }
    }

    @Test
    void aTestNodeImportsItsFile() throws IOException {
        Path file = Files.writeString(folder.resolve("mpreg.json"), "{\"queues\": {\"mail\": {}}}");

        try (TestNode node = TestNode.start(Map.of("mpreg.node.definitions", file.toString()))) {
            assertThat(node.client().queues().list()).containsExactly("mail");
        }
    }
}
