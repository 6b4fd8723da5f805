package io.mpreg.bench.beans.app;

import java.io.Serializable;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;

/**
 * The record that all products carry: about 250 bytes as JSON.
 *
 * @param due the {@link System#nanoTime} at which it was to be sent, or 0 if it is not timed
 */
public record ShopOrder(
        long number,
        long due,
        String customer,
        State state,
        LocalDate delivery,
        BigDecimal total,
        List<Item> items)
        implements Serializable {

    private static final LocalDate DELIVERY = LocalDate.of(2027, 1, 31);
    private static final BigDecimal TOTAL = new BigDecimal("49.90");
    private static final List<Item> ITEMS =
            List.of(
                    new Item("green-tea-250g", 2, new BigDecimal("12.45")),
                    new Item("teapot-blue", 1, new BigDecimal("25.00")));

    /** The state of an order. */
    public enum State {
        PLACED,
        SHIPPED
    }

    public static ShopOrder of(long number, long due) {
        return new ShopOrder(
                number,
                due,
                "customer-4711",
                State.PLACED,
                DELIVERY,
                TOTAL,
                new ArrayList<>(ITEMS));
    }
}
