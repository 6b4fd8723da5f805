package io.mpreg.sample.orders;

import org.jspecify.annotations.Nullable;

/** A customer's request for an order. */
public record OrderForm(String customer, String article, long cents) {

    private static final int MAX_LENGTH = 80;

    /** Declines a form that lacks a field or does not fit the table. */
    void validate() {
        if (!fits(customer) || !fits(article)) {
            throw new OrderDeclinedException(
                    "Customer and article need 1 to " + MAX_LENGTH + " characters.");
        }
        if (cents <= 0) {
            throw new OrderDeclinedException("The total, in cents, must be positive.");
        }
    }

    static boolean fits(@Nullable String text) {
        return text != null && !text.isBlank() && text.length() <= MAX_LENGTH;
    }
}
