package io.mpreg.bench.database.app;

import io.mpreg.api.queue.MpregBatch;
import io.mpreg.api.queue.MpregConsumer;
import io.mpreg.bench.beans.app.ShopOrder;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;

/** The consumers of MPREG. Only the receiver's node has this bean. */
@ApplicationScoped
public class Billing {
    /** The threads that write invoices, with every subject but the batches. */
    public static final int THREADS = 16;

    static final String SINGLE = "invoices";
    static final String BATCHED = "invoices.batched";

    @Inject Books books;

    @MpregConsumer(queue = SINGLE, concurrency = THREADS)
    public void bill(ShopOrder order) {
        books.bill(order);
    }

    @MpregConsumer(queue = BATCHED)
    @MpregBatch(64)
    public void billAll(List<ShopOrder> orders) {
        orders.forEach(books::bill);
    }
}
