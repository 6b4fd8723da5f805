package example;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.MpregClient;
import io.mpreg.api.queue.MpregConsumer;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.MpregFunction;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.test.TestNode;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.Startup;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.eclipse.microprofile.config.Config;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Receivers while the observers of {@code Startup} run. */
@Tag("slow")
class StartupTest {

    @Singleton
    public static class Shop {
        final CountDownLatch called = new CountDownLatch(1);
        final List<String> calls = new CopyOnWriteArrayList<>();
        volatile boolean ready;

        void start(@Observes Startup event, MpregClient mpreg, Config config)
                throws InterruptedException {
            mpreg.queues().send("orders", 1);
            switch (config.getValue("way", String.class)) {
                case "migration" -> Thread.sleep(1500);
                case "latch" -> called.await();
                case "loop" -> {
                    while (called.getCount() > 0) {
                        Thread.sleep(20);
                    }
                }
                default -> {
                    while (mpreg.rpc().functions("price").isEmpty()) {
                        Thread.onSpinWait();
                    }
                    var unused = mpreg.rpc().execute(RpcRequest.of(Command.of("step", "price")));
                }
            }
            ready = true;
        }

        @MpregConsumer(queue = "orders")
        public void order(int order) {
            calls.add(ready ? "ready" : "early");
            called.countDown();
        }

        @MpregFunction("price")
        public void price() {
            calls.add(ready ? "late function" : "function");
        }
    }

    @ParameterizedTest
    @CsvSource({"migration, ready", "latch, early", "loop, early", "function, function"})
    void aReceiverRunsEarlyOnlyIfStartupCodeWaits(String way, String call) {
        try (TestNode node = TestNode.start(Map.of("way", way), Shop.class)) {
            node.settle();
            assertThat(node.bean(Shop.class).calls).contains(call);
        }
    }
}
