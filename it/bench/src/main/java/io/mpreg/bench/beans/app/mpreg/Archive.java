package io.mpreg.bench.beans.app.mpreg;

import io.mpreg.api.cache.MpregCached;
import io.mpreg.bench.beans.app.ShopOrder;
import jakarta.enterprise.context.ApplicationScoped;

/** A cached method. */
@ApplicationScoped
public class Archive {

    @MpregCached(region = "orders")
    public ShopOrder order(long number) {
        return ShopOrder.of(number, 0);
    }
}
