/**
 * The order desk: a sample in which messages commit with the database. {@link
 * io.mpreg.sample.orders.OrderDesk} stores an order and sends it to a queue in one transaction, and
 * {@link io.mpreg.sample.orders.Billing} writes its invoice exactly once. The two keys in {@code
 * microprofile-config.properties} are the whole setup. {@link io.mpreg.sample.orders.Checkout} is a
 * saga.
 */
@NullMarked
package io.mpreg.sample.orders;

import org.jspecify.annotations.NullMarked;
