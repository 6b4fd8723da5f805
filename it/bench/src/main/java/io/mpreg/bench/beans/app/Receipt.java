package io.mpreg.bench.beans.app;

import java.io.Serializable;
import java.math.BigDecimal;

/** The result of a call. */
public record Receipt(long number, int items, BigDecimal total) implements Serializable {

    public static Receipt of(ShopOrder order) {
        return new Receipt(order.number(), order.items().size(), order.total());
    }
}
