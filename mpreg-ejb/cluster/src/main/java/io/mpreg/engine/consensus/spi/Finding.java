package io.mpreg.engine.consensus.spi;

/** The finding on the stores of other nodes. */
public enum Finding {
    /** None is known to have lost anything. */
    INTACT,
    /** The stamp of a member is still on its way. */
    PENDING,
    /** One has gone back behind the state in which this node knew it. */
    RESTORED
}
