package shop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mpreg.test.MpregTest;
import io.mpreg.test.TestNode;
import org.junit.jupiter.api.Test;

@MpregTest(beans = {Orders.class, Billing.class})
class OrdersTest {
    @Test
    void anOrderIsBilled(Orders orders, TestNode node) {
        orders.place(new Order(1, "tea", 2));
        node.settle(); // waits until the consumer has run

        assertEquals(1, node.client().queues().browse("invoices", 10).size());
    }
}
