package example;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.MpregClient;
import io.mpreg.api.lock.MpregDeposed;
import io.mpreg.api.lock.MpregElected;
import io.mpreg.api.queue.MpregConsumer;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.MpregFunction;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.test.TestNode;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.Startup;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.eclipse.microprofile.config.Config;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Receivers while the observers of {@code Startup} run. */
@Tag("slow")
@Timeout(60)
class StartupTest {

    @Singleton
    public static class Shop {
        /** Longer than any wait that lets a receiver pass. */
        static final long LONG_MS = 1400;

        final CountDownLatch called = new CountDownLatch(1);
        final CountDownLatch led = new CountDownLatch(1);
        final Set<String> early = ConcurrentHashMap.newKeySet();
        final Set<String> all = ConcurrentHashMap.newKeySet();
        volatile boolean ready;
        @Inject MpregClient mpreg;

        void start(@Observes Startup event, Config config) throws Exception {
            String way = config.getValue("way", String.class);
            if (!way.equals("retries")) {
                mpreg.queues().send("orders", 1);
            }
            switch (way) {
                case "sleeps" -> {
                    Thread.sleep(10);
                    migrate();
                }
                case "retries" -> {
                    for (int i = 0; i < 20; i++) {
                        Thread.sleep(LONG_MS / 20);
                    }
                }
                case "connection" -> getConnection();
                case "lock" -> {
                    ReentrantLock lock = new ReentrantLock();
                    CompletableFuture.runAsync(lock::lock, task -> new Thread(task).start()).join();
                    assertThat(lock.tryLock(LONG_MS, TimeUnit.MILLISECONDS)).isFalse();
                }
                case "task" -> inPool(this::migrate);
                case "stage" -> {
                    FutureTask<?> task = new FutureTask<>(() -> migrate());
                    CompletableFuture.runAsync(task).join();
                }
                case "latch" -> called.await();
                case "latch in a task" -> inPool(() -> called.await(1, TimeUnit.MINUTES));
                case "loop" -> {
                    while (called.getCount() > 0) {
                        Thread.sleep(20);
                    }
                }
                case "loop for the leader" -> {
                    while (led.getCount() > 0) {
                        Thread.sleep(20);
                    }
                }
                case "leader" -> {
                    called.await();
                    led.await();
                }
                case "call" -> {
                    awaitProvider();
                    var unused = mpreg.rpc().call("price");
                }
                default -> {
                    awaitProvider();
                    String id = mpreg.rpc().submit(RpcRequest.of(Command.of("step", "price")));
                    while (mpreg.rpc().result(id).isEmpty()) {
                        Thread.sleep(20);
                    }
                }
            }
            ready = true;
        }

        /* A step without a provider would wait for the kit's clock, which stands still meanwhile. */
        private void awaitProvider() {
            while (mpreg.rpc().functions("price").isEmpty()) {
                Thread.onSpinWait();
            }
        }

        private boolean migrate() throws InterruptedException {
            Thread.sleep(LONG_MS);
            return true;
        }

        /** Waits as an exhausted pool does. */
        private void getConnection() throws InterruptedException {
            assertThat(new SynchronousQueue<>().poll(LONG_MS, TimeUnit.MILLISECONDS)).isNull();
        }

        private static void inPool(Callable<?> task) throws Exception {
            ExecutorService pool = Executors.newSingleThreadExecutor();
            try {
                pool.submit(task).get();
            } finally {
                pool.shutdown();
            }
        }

        private void note(String receiver) {
            all.add(receiver);
            if (!ready) {
                early.add(receiver);
            }
        }

        @MpregConsumer(queue = "orders")
        public void order(int order) {
            note("consumer");
            called.countDown();
        }

        @MpregFunction("price")
        public void price() {
            note("function");
        }

        @MpregElected("clerk")
        public void lead() {
            note("leader");
            led.countDown();
        }

        @MpregDeposed("clerk")
        public void resign() {}
    }

    private static Set<String> early(String way) {
        return early(way, "0.5");
    }

    private static Set<String> early(String way, String edition) {
        try (TestNode node =
                TestNode.start(
                        Map.of("way", way, "mpreg.client.compatibility", edition), Shop.class)) {
            node.settle();
            assertThat(node.bean(Shop.class).all).contains("leader");
            return node.bean(Shop.class).early;
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"sleeps", "retries", "connection", "lock", "task", "stage"})
    void noReceiverRunsWhileStartupCodeWaitsForSomethingElse(String way) {
        assertThat(early(way)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "latch, consumer",
        "latch in a task, consumer",
        "leader, leader",
        "call, function",
        "workflow, function"
    })
    void aReceiverRunsIfStartupCodeWaitsForIt(String way, String receiver) {
        assertThat(early(way)).contains(receiver);
    }

    @Test
    void aProgramOfAnOlderEditionMayPollForAnyReceiver() {
        assertThat(early("loop for the leader", "0.4")).contains("leader");
    }

    @Test
    void aLoopLetsOnlyTheReceiverOfItsMessagePass() {
        assertThat(early("loop")).containsExactly("consumer");
    }
}
