package io.mpreg.engine.cluster.spi;

/** The policy of a node that reaches no majority of the registry's voters. */
public enum WithoutMajority {
    /** Provisional definitions in a cluster of two, and none in a larger one. */
    AUTO,
    /** No definition changes. */
    REFUSE,
    /**
     * Definitions are provisional, and the node serves by its own copy even if that may be
     * outdated.
     */
    SERVE
}
