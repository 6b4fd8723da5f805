package io.mpreg.bench.database.app;

import io.mpreg.api.MpregClient;
import io.mpreg.api.jta.MpregTransactions;
import io.mpreg.api.jta.TransactionMode;
import io.mpreg.api.queue.MpregConsumer;
import io.mpreg.api.rpc.MpregProvider;
import io.mpreg.api.rpc.MpregService;
import io.mpreg.api.rpc.RpcResult;
import io.mpreg.api.workflow.Stage;
import io.mpreg.bench.beans.app.ShopOrder;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

/** The steps of MPREG's sagas, and the consumer of their ends. Only the sender's node has them. */
@ApplicationScoped
@MpregProvider
public class Warehouse implements Steps {
    @Inject Books books;
    @Inject Sagas sagas;
    @Inject MpregClient mpreg;
    @Inject @MpregService Steps steps;

    @Override
    public ShopOrder reserve(ShopOrder order) {
        books.insert("reservations", order);
        return order;
    }

    @Override
    public ShopOrder charge(ShopOrder order) {
        books.insert("payments", order);
        return order;
    }

    @Override
    public void ship(ShopOrder order) {
        books.insert("shipments", order);
    }

    @Override
    public void cancel(ShopOrder order) {
        throw new IllegalStateException("no step of order " + order.number() + " refuses");
    }

    @Override
    public void enter(ShopOrder order, int left) {
        books.insert("entries", order);
    }

    @Override
    public Stage enterThen(ShopOrder order, int left) {
        enter(order, left);
        return left == 1
                ? Stage.END
                : mpreg.workflows().next().then(steps::enterThen, order, left - 1);
    }

    @Override
    public Stage enterAndRepeat(ShopOrder order, int left) {
        enter(order, left);
        return left == 1
                ? Stage.END
                : mpreg.workflows().next().repeat(steps::enterAndRepeat, order, left - 1);
    }

    @MpregConsumer(queue = Sagas.ENDS)
    @MpregTransactions(TransactionMode.IGNORE)
    public void ended(RpcResult result) {
        sagas.ended(result.requestId());
    }
}
