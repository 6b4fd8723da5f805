package io.mpreg.sample.orders;

import org.jspecify.annotations.Nullable;

/** An order and the time of its invoice, if it has one. Times are epoch milliseconds. */
public record OrderStatus(
        String id,
        String customer,
        String article,
        long cents,
        long placedAt,
        @Nullable Long invoicedAt) {}
