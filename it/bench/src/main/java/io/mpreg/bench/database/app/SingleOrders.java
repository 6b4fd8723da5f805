package io.mpreg.bench.database.app;

import io.mpreg.api.MpregClient;
import io.mpreg.bench.beans.app.Part;
import io.mpreg.bench.beans.app.ShopOrder;
import io.mpreg.bench.beans.app.Transport;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

/** Orders through an outbox, for the consumer that takes each message alone. */
@ApplicationScoped
public class SingleOrders implements Transport {
    @Inject MpregClient mpreg;
    @Inject Books books;

    @Override
    public boolean isReady() {
        return mpreg.queues().info(Billing.SINGLE).isPresent();
    }

    @Override
    public long send(Part part, ShopOrder order) {
        books.place(order, () -> mpreg.queues().send(Billing.SINGLE, order));
        return order.number();
    }
}
