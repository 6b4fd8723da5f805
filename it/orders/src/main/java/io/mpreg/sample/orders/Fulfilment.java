package io.mpreg.sample.orders;

import io.mpreg.api.rpc.MpregService;

/** The steps of a checkout, as their caller sees them. {@link CheckoutSteps} provides them. */
@MpregService("order-desk")
public interface Fulfilment {
    void reserve(PlacedOrder order);

    void release(PlacedOrder order);

    Payment charge(PlacedOrder order, String card);

    void refund(PlacedOrder order, String payment);

    void ship(PlacedOrder order, String address);
}
