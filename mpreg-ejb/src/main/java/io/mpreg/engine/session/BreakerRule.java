package io.mpreg.engine.session;

/** The treatment of an operation while the circuit breaker of its session is open. */
enum BreakerRule {
    /** Always admitted: greetings, pings and the operators' own operations. */
    ALWAYS,
    /** Admitted unless an operator opened the breaker: monitoring, and completing earlier work. */
    FINISHES,
    /** Admitted only if the breaker allows it. */
    BREAKER
}
