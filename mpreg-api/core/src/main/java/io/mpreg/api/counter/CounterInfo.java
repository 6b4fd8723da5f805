package io.mpreg.api.counter;

/**
 * A counter with its present value.
 *
 * @since 0.3
 */
public record CounterInfo(String counter, long value) {}
