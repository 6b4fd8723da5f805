package io.mpreg.sample.orders;

/** An order as the payload of messages and responses. */
public record PlacedOrder(String id, String customer, String article, long cents) {}
