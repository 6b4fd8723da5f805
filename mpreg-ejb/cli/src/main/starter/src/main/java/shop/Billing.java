package shop;

import io.mpreg.api.Sender;
import io.mpreg.api.queue.MpregConsumer;
import io.mpreg.api.queue.MpregQueue;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

@ApplicationScoped
public class Billing {
    @Inject
    @MpregQueue("invoices")
    Sender<String> invoices;

    @MpregConsumer(queue = "orders")
    public void bill(Order order) {
        invoices.send("Invoice for order " + order.id());
        System.getLogger("billing").log(System.Logger.Level.INFO, "Billed order " + order.id());
    }
}
