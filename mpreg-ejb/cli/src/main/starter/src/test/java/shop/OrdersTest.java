package shop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mpreg.test.ClusterNode;
import io.mpreg.test.MpregClusterTest;
import io.mpreg.test.MpregTest;
import io.mpreg.test.TestCluster;
import io.mpreg.test.TestNode;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

@MpregTest(
        beans = {Orders.class, Billing.class, Invoices.class},
        config = "mpreg.client.outbox=jdbc/shop")
class OrdersTest {
    @Test
    void anOrderIsBilled(Orders orders, Invoices invoices, TestNode node) {
        orders.place(new Order(1, "tea", 2));
        node.settle(); // waits until the consumer has run

        assertEquals(List.of(1), invoices.billedOrders());
    }

    @Test
    @MpregClusterTest(nodes = 1)
    void anOrderIsBilledOnceAfterACrash(TestCluster cluster) {
        ClusterNode node = cluster.node("a");
        node.client().queues().pause("orders");
        node.bean(Orders.class).place(new Order(1, "tea", 2));

        node.kill();
        node.restart();
        node.client().queues().resume("orders");
        cluster.advance(Duration.ofSeconds(10));

        assertEquals(List.of(1), node.bean(Invoices.class).billedOrders());
    }
}
