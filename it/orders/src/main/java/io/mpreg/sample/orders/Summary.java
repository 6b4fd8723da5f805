package io.mpreg.sample.orders;

import java.util.List;

/**
 * The state of the database.
 *
 * @param orders committed orders
 * @param invoices written invoices
 * @param duplicates invoices beyond the first of their order
 * @param orphans invoices without an order
 * @param latest the newest orders
 */
public record Summary(
        long orders, long invoices, long duplicates, long orphans, List<OrderStatus> latest) {}
