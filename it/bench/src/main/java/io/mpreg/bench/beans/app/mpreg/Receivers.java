package io.mpreg.bench.beans.app.mpreg;

import io.mpreg.api.queue.MpregConsumer;
import io.mpreg.api.rpc.MpregFunction;
import io.mpreg.api.topic.MpregSubscribe;
import io.mpreg.bench.beans.app.ArrivedOrders;
import io.mpreg.bench.beans.app.Receipt;
import io.mpreg.bench.beans.app.ShopOrder;
import jakarta.enterprise.context.ApplicationScoped;

/** The receiving side on MPREG, with all defaults. The sender's node excludes this bean. */
@ApplicationScoped
public class Receivers {

    @MpregSubscribe(MpregTransport.TOPIC)
    public void hear(ShopOrder order) {
        ArrivedOrders.add(order);
    }

    @MpregConsumer(queue = MpregTransport.QUEUE)
    public void take(ShopOrder order) {
        ArrivedOrders.add(order);
    }

    @MpregFunction(MpregTransport.FUNCTION)
    public Receipt price(ShopOrder order) {
        return Receipt.of(order);
    }
}
