package io.mpreg.engine.session.core;

/** The treatment of an operation while the circuit breaker of its session is open. */
public enum BreakerRule {
    /** Always admitted: greetings, pings and the operators' own operations. */
    ALWAYS,
    /** Admitted unless an operator opened the breaker: monitoring, and completing earlier work. */
    UNLESS_FORCED,
    /** Admitted only if the breaker allows it. */
    IF_ALLOWED
}
