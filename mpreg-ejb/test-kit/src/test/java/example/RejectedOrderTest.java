package example;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mpreg.api.MpregClient;
import io.mpreg.api.queue.MpregConsumer;
import io.mpreg.test.HandlerFailure;
import io.mpreg.test.MpregTest;
import io.mpreg.test.TestNode;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import org.junit.jupiter.api.Test;

@MpregTest(beans = RejectedOrderTest.Orders.class)
class RejectedOrderTest {
    @ApplicationScoped
    static class Orders {
        @MpregConsumer(queue = "orders")
        void accept(int quantity) {
            if (quantity < 1) {
                throw new IllegalArgumentException("nothing was ordered");
            }
        }
    }

    @Test
    void anEmptyOrderIsRejected(MpregClient mpreg, TestNode node) {
        mpreg.queues().send("orders", 0);
        List<HandlerFailure> failures = node.takeFailures();
        assertEquals("nothing was ordered", failures.get(0).cause().getMessage());
    }
}
