package io.mpreg.bench.jcache.probe;

import java.io.Serializable;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A value that can change, so that a cache which stores by value must copy it. */
final class Order implements Serializable {

    private static final long serialVersionUID = 1L;

    private final long number;
    private final String customer;
    private final ArrayList<String> articles;
    private long cents;

    Order(int number) {
        this.number = number;
        this.customer = "customer-" + number;
        this.articles = new ArrayList<>(List.of("book-" + number, "pen-" + number, "ink"));
        this.cents = 100L * number;
    }

    void add(String article, long price) {
        articles.add(article);
        cents += price;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Order order
                && number == order.number
                && cents == order.cents
                && customer.equals(order.customer)
                && articles.equals(order.articles);
    }

    @Override
    public int hashCode() {
        return Long.hashCode(number);
    }

    @Override
    public String toString() {
        return "order %s of %s: %s for %s".formatted(number, customer, articles, cents);
    }
}
