package io.mpreg.sample.orders;

/**
 * The answer to a charge.
 *
 * @param pending true for a bank transfer, whose money comes later
 */
public record Payment(String id, boolean pending) {}
