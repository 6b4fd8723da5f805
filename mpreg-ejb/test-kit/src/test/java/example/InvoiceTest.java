package example;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mpreg.api.MpregClient;
import io.mpreg.api.queue.MpregConsumer;
import io.mpreg.test.MpregTest;
import io.mpreg.test.TestNode;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import org.junit.jupiter.api.Test;

@MpregTest(beans = InvoiceTest.Invoices.class)
class InvoiceTest {
    @ApplicationScoped
    static class Invoices {
        @Inject MpregClient mpreg;

        @MpregConsumer(queue = "orders")
        void write(int order) {
            mpreg.queues().send("invoices", "invoice for order " + order);
        }
    }

    @Test
    void anOrderGetsAnInvoice(MpregClient mpreg, TestNode node) {
        mpreg.queues().send("orders", 17);
        node.settle(); // waits for the consumer
        assertEquals(1, mpreg.queues().browse("invoices", 10).size());
    }
}
