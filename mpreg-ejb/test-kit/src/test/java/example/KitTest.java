package example;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.MpregClient;
import io.mpreg.api.MpregTimeoutException;
import io.mpreg.api.cache.CacheClient;
import io.mpreg.api.cache.MpregCached;
import io.mpreg.api.cache.Region;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.rpc.MpregFunction;
import io.mpreg.api.rpc.MpregService;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.topic.MpregSubscribe;
import io.mpreg.test.MpregTest;
import io.mpreg.test.TestNode;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;

/** The kit as an application uses it, on the class path that the artifact brings. */
@MpregTest(beans = KitTest.Shop.class, config = "mpreg.node.id = outer")
class KitTest {
    public record Order(int id) {}

    public interface Prices {
        int price(Order order);
    }

    @ApplicationScoped
    static class Shop {
        private final List<Order> heard = new CopyOnWriteArrayList<>();
        private final AtomicInteger loads = new AtomicInteger();
        @Inject MpregClient mpreg;

        @MpregFunction("shop.price")
        int price(Order order) {
            return mpreg.rpc().call("mpreg.add", order.id(), 100).as(Integer.class);
        }

        @MpregSubscribe("orders.*")
        void hear(Order order) {
            heard.add(order);
        }

        @MpregCached(region = "rates", ttl = "10m")
        int rate(String currency) {
            return loads.incrementAndGet();
        }

        List<Order> heard() {
            return heard;
        }
    }

    @Inject Shop shop;
    @Inject MpregClient mpreg;

    @Inject
    @MpregService("shop")
    Prices prices;

    @Inject
    @Region("notes")
    CacheClient notes;

    @Test
    void aFunctionIsCalledThroughItsProxyAndMayBlockOnAnother(TestNode node) {
        Instant before = node.now();
        for (int i = 0; i < 500; i++) {
            assertThat(prices.price(new Order(i))).isEqualTo(100 + i);
        }
        assertThat(node.now()).isEqualTo(before);
    }

    @RepeatedTest(2)
    void eachTestHasItsOwnNodeAndBeans(TestNode node, Shop same) {
        assertThat(notes.contains("seen")).isFalse();
        notes.put("seen", true);
        mpreg.topics().publish("orders.new", new Order(1));
        node.settle();
        assertThat(same.heard()).containsExactly(new Order(1));
    }

    @Test
    void aCachedMethodExpiresInVirtualTime(TestNode node) {
        assertThat(shop.rate("EUR")).isEqualTo(1);
        node.advance(Duration.ofMinutes(9));
        assertThat(shop.rate("EUR")).isEqualTo(1);
        node.advance(Duration.ofMinutes(2));
        assertThat(shop.rate("EUR")).isEqualTo(2);
    }

    @Test
    void aBlockingCallSkipsItsWait(TestNode node) {
        Instant before = node.now();
        mpreg.rpc().call("mpreg.sleep", 20_000);
        assertThat(node.now()).isEqualTo(before.plusSeconds(20));
    }

    @Test
    void aFunctionThatNeverReturnsTimesOut() {
        mpreg.rpc()
                .register(
                        FunctionSpec.named("stuck"),
                        call -> {
                            new CountDownLatch(1).await();
                            return 1;
                        });
        assertThatThrownBy(() -> mpreg.rpc().call("stuck"))
                .isInstanceOf(MpregTimeoutException.class);
    }

    @Test
    void durableCallsNeedNoFiles(TestNode node) {
        String id = mpreg.rpc().submit(RpcRequest.of(Command.of("p", "shop.price", new Order(2))));
        node.settle();
        assertThat(mpreg.rpc().result(id).orElseThrow().result("p").as(Integer.class))
                .isEqualTo(102);
        assertThat(Path.of("mpreg-data")).doesNotExist();
    }

    @Test
    void mistakesAreNamed(TestNode node) {
        assertThatThrownBy(() -> TestNode.start(Map.of("mpreg.queue.max-dept", "1")))
                .hasMessageContaining("is mpreg.queue.max-depth meant?");
        assertThatThrownBy(() -> TestNode.start(Map.of("mpreg.queue.max-depth", "many")))
                .hasMessageContaining("'many' is not valid");
        assertThatThrownBy(() -> TestNode.start(Map.of("mpreg.node.data-dir", "x")))
                .hasMessageContaining("neither files");

        assertThatThrownBy(() -> TestNode.start(Shop.class)).hasMessageContaining("close it first");
        assertThatThrownBy(() -> node.bean(Order.class)).hasMessageContaining("@MpregTest(beans");
        assertThatThrownBy(() -> node.advance(Duration.ofSeconds(-1)))
                .hasMessageContaining("negative");
    }

    @Test
    void theManualShowsTheTestsThatRun() throws IOException {
        String page = Files.readString(Path.of("../../docs/how-to/test.md")).replaceAll("\\s", "");
        for (String name :
                List.of(
                        "FirstTest",
                        "BillingTest",
                        "NightlyTest",
                        "UnpaidTest",
                        "FailoverTest",
                        "RejectedOrderTest",
                        "InvoiceTest")) {
            String source = Files.readString(Path.of("src/test/java/example", name + ".java"));
            assertThat(page).contains(source.substring(source.indexOf('@')).replaceAll("\\s", ""));
        }
    }

    @Nested
    class Inner {
        @Inject Shop own;

        @Test
        @MpregTest(config = "mpreg.node.cluster=lab")
        void annotationsAddUp() {
            assertThat(mpreg.node().node()).isEqualTo("outer");
            assertThat(mpreg.node().cluster()).isEqualTo("lab");
            assertThat(own.heard()).isSameAs(shop.heard());
        }
    }
}
