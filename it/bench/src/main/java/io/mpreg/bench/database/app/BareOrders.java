package io.mpreg.bench.database.app;

import io.mpreg.bench.beans.app.Part;
import io.mpreg.bench.beans.app.ShopOrder;
import io.mpreg.bench.beans.app.Transport;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.Resource;
import jakarta.enterprise.concurrent.ManagedThreadFactory;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;

/** Only the two transactions. A crash between them would lose the invoice. */
@ApplicationScoped
public class BareOrders implements Transport {
    @Resource ManagedThreadFactory threads;
    @Inject Books books;

    private Executor consumers;

    @PostConstruct
    void startThreads() {
        consumers = Executors.newFixedThreadPool(Billing.THREADS, threads);
    }

    @Override
    public boolean isReady() {
        return true;
    }

    @Override
    public long send(Part part, ShopOrder order) {
        books.place(order, () -> {});
        consumers.execute(() -> books.bill(order, () -> {}));
        return order.number();
    }
}
