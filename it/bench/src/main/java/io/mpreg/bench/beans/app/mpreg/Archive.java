package io.mpreg.bench.beans.app.mpreg;

import io.mpreg.api.cache.MpregCached;
import io.mpreg.bench.beans.app.Order;
import jakarta.enterprise.context.ApplicationScoped;

/** A cached method. */
@ApplicationScoped
public class Archive {

    @MpregCached(region = "orders")
    public Order order(long number) {
        return Order.of(number, 0);
    }
}
