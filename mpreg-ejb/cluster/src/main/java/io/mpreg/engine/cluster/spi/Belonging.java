package io.mpreg.engine.cluster.spi;

/** A node's certainty that no operator has made the cluster forget it without its knowledge. */
public enum Belonging {
    /** It has a lease, or is meant to go on alone, as the survivor of a pair is. */
    SURE,
    /** It has just started or woken from a pause, and will usually have a lease in a moment. */
    RETURNING,
    /** It does not reach a majority. */
    CUT_OFF
}
