package io.mpreg.engine.route;

import io.mpreg.api.MpregSystem;

/** The kinds of interests in the topic table. */
public enum InterestKind {
    SUBSCRIPTION(MpregSystem.PUBSUB),
    QUEUE_BINDING(MpregSystem.QUEUE),
    PROVIDER(MpregSystem.RPC),
    CACHE_RULE(MpregSystem.CACHE),
    FEDERATION_RULE(MpregSystem.FEDERATION),
    HANDLER(MpregSystem.TRANSPORT);

    private final MpregSystem system;

    InterestKind(MpregSystem system) {
        this.system = system;
    }

    /** Returns the system that interests of this kind belong to. */
    public MpregSystem system() {
        return system;
    }
}
