package example;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mpreg.api.MpregClient;
import io.mpreg.api.queue.MpregConsumer;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.test.MpregTest;
import io.mpreg.test.TestNode;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import org.junit.jupiter.api.Test;

@MpregTest(beans = BillingTest.Billing.class, config = "mpreg.queue.backoff=1m")
class BillingTest {
    @ApplicationScoped
    static class Billing {
        @Inject MpregClient mpreg;

        @MpregConsumer(queue = "orders")
        void bill(int order) {
            mpreg.queues().send("invoices", mpreg.rpc().call("prices.of", order).as(Double.class));
        }
    }

    @Test
    void anOrderIsBilledWhenPricesAreBack(MpregClient mpreg, TestNode node) {
        mpreg.queues().send("orders", 17);
        node.settle(); // the first delivery fails: nobody provides prices.of
        mpreg.rpc().register(FunctionSpec.named("prices.of"), call -> 9.5);
        node.advance(Duration.ofMinutes(2));
        assertEquals(1, mpreg.queues().browse("invoices", 10).size());
    }
}
