package io.mpreg.engine.pubsub.cluster.protocol;

/**
 * The reason why a node wants the messages of a pattern. Each is a kind of catalog entry, whose key
 * is the pattern.
 */
public enum Demand {
    /** Subscribers outside groups, and cache rules. */
    PLAIN("interest"),
    /** Subscribers with the policy BLOCK, for which a publisher may have to wait. */
    BLOCKING("blocking-interest");

    private final String kind;

    Demand(String kind) {
        this.kind = kind;
    }

    /** Returns the kind of the catalog entries. */
    public String kind() {
        return kind;
    }
}
