package io.mpreg.sample.orders;

/**
 * An order with the means to pay and to deliver it.
 *
 * @param card any text; the bank declines {@code expired}
 * @param address any text; the carrier fails for {@code Atlantis}
 */
public record CheckoutForm(OrderForm order, String card, String address) {

    /** Declines a form that lacks a field or does not fit. */
    void validate() {
        if (order == null || !OrderForm.fits(card) || !OrderForm.fits(address)) {
            throw new OrderDeclinedException("A checkout needs order, card and address.");
        }
        order.validate();
    }
}
