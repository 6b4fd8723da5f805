package example;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.MpregLimitException;
import io.mpreg.api.Registration;
import io.mpreg.api.cdi.MpregExtension;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.rpc.MpregFunction;
import io.mpreg.api.rpc.RpcClient;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.spi.NodeRegistry;
import io.mpreg.config.NodeConfiguration;
import io.mpreg.engine.node.LocalNode;
import io.mpreg.engine.queue.MemoryStore;
import io.mpreg.engine.system.NodeStores;
import io.mpreg.engine.time.Clock;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.ThreadTimers;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.Startup;
import jakarta.enterprise.inject.se.SeContainer;
import jakarta.enterprise.inject.se.SeContainerInitializer;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Calls from outside to an application that is starting. The test kit would wait for that start.
 */
@Tag("slow")
@Timeout(60)
class EarlyCallsTest {

    private static final Lock SCHEMA = new ReentrantLock();

    private final ExecutorService workers = Executors.newCachedThreadPool();
    private final ThreadTimers timers = new ThreadTimers(Thread::new);
    private final LocalNode node =
            LocalNode.start(
                    NodeConfiguration.read(key -> Optional.empty(), Set.of()).node(),
                    new Platform(Clock.system(), timers, workers, Thread::new),
                    new NodeStores(new MemoryStore()));
    private final RpcClient rpc = node.client("other", Codecs.plain()).rpc();

    @Singleton
    public static class Shop {
        volatile String state = "starting";

        void start(@Observes Startup event) {
            SCHEMA.lock();
            try {
                state = "started";
            } finally {
                SCHEMA.unlock();
            }
        }

        @MpregFunction("state")
        public String state() {
            return state;
        }
    }

    @AfterEach
    void stop() {
        NodeRegistry.withdraw(node);
        node.close();
        timers.close();
        workers.shutdownNow();
    }

    @Test
    void aCallIsRefusedOrGoesElsewhereAndAStepWaits() throws Exception {
        NodeRegistry.publish(node);
        RpcRequest request =
                RpcRequest.of(Command.of("step", "state").timeout(Duration.ofSeconds(3)));
        FutureTask<SeContainer> start =
                new FutureTask<>(
                        SeContainerInitializer.newInstance()
                                        .disableDiscovery()
                                        .addExtensions(new MpregExtension())
                                        .addBeanClasses(Shop.class)
                                ::initialize);
        try {
            String workflow;
            SCHEMA.lock();
            try {
                workers.execute(start);
                while (rpc.functions("state").isEmpty()) {
                    Thread.sleep(10);
                }
                Registration other = rpc.register(FunctionSpec.named("state"), call -> "other");
                var calls =
                        Stream.generate(() -> rpc.executeAsync(request).toCompletableFuture())
                                .limit(20)
                                .toList();
                assertThat(calls)
                        .allSatisfy(
                                call ->
                                        assertThat(call.get().result("step").as(String.class))
                                                .isEqualTo("other"));
                other.close();

                workflow = rpc.submit(request);
                assertThatThrownBy(() -> rpc.execute(request).result("step").as(String.class))
                        .isInstanceOf(MpregLimitException.class)
                        .hasMessageContaining("has not run");
            } finally {
                SCHEMA.unlock();
            }
            while (rpc.result(workflow).isEmpty()) {
                Thread.sleep(10);
            }
            assertThat(rpc.result(workflow).orElseThrow().result("step").as(String.class))
                    .isEqualTo("started");
        } finally {
            start.get().close();
        }
    }
}
