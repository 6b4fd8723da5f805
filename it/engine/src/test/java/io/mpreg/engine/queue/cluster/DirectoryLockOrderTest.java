package io.mpreg.engine.queue.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.queue.QueueSpec;
import io.mpreg.engine.queue.cluster.directory.QueueDirectory;
import io.mpreg.engine.registry.RegistrySteps;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.assertj.core.util.introspection.FieldSupport;
import org.junit.jupiter.api.Test;
import org.junit.platform.commons.support.ReflectionSupport;

/** Watchers of the catalog take the directory's lock, so its holder must not wait for them. */
class DirectoryLockOrderTest {

    @Test
    void aQueueIsPlacedWhileAWatcherRuns() {
        try (RegistrySteps lab = new RegistrySteps(1).form("a", "b")) {
            lab.at("b").create(QueueSpec.named("orders"));
            lab.pass(1_000);
            QueueDirectory directory =
                    FieldSupport.extraction()
                            .fieldValue(
                                    "cluster.directory",
                                    QueueDirectory.class,
                                    lab.node("a").queues().ownership());
            Method refresh =
                    ReflectionSupport.findMethod(QueueDirectory.class, "refresh", String.class)
                            .orElseThrow();
            List<Boolean> placed = new ArrayList<>();

            lab.node("a")
                    .cluster()
                    .orElseThrow()
                    .catalog()
                    .watch(
                            "node",
                            (member, key, value) -> {
                                if (placed.isEmpty()) {
                                    placed.add(
                                            CompletableFuture.runAsync(
                                                            () ->
                                                                    ReflectionSupport.invokeMethod(
                                                                            refresh, directory,
                                                                            "orders"))
                                                    .thenApply(done -> true)
                                                    .completeOnTimeout(false, 20, TimeUnit.SECONDS)
                                                    .join());
                                }
                            });

            assertThat(placed).containsExactly(true);
        }
    }
}
