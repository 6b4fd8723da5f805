package io.mpreg.engine.route;

import java.util.EnumSet;

/** The kind of a message, which decides the kinds of interests that it can reach. */
public enum MessageKind {
    RPC(InterestKind.PROVIDER),
    PUBSUB(
            InterestKind.SUBSCRIPTION,
            InterestKind.CACHE_RULE,
            InterestKind.HANDLER,
            InterestKind.FEDERATION_RULE),
    QUEUE(InterestKind.QUEUE_BINDING),
    CACHE(
            InterestKind.CACHE_RULE,
            InterestKind.SUBSCRIPTION,
            InterestKind.HANDLER,
            InterestKind.FEDERATION_RULE),
    FEDERATION(InterestKind.FEDERATION_RULE, InterestKind.HANDLER),
    /** Events of the node itself, on topics below {@code mpreg.}. */
    CONTROL(InterestKind.SUBSCRIPTION, InterestKind.HANDLER, InterestKind.CACHE_RULE),
    /** Messages for the receivers of all four systems. */
    DATA(
            InterestKind.SUBSCRIPTION,
            InterestKind.QUEUE_BINDING,
            InterestKind.PROVIDER,
            InterestKind.CACHE_RULE,
            InterestKind.FEDERATION_RULE,
            InterestKind.HANDLER);

    @SuppressWarnings("ImmutableEnumChecker") // never modified or exposed
    private final EnumSet<InterestKind> reaches;

    MessageKind(InterestKind first, InterestKind... more) {
        reaches = EnumSet.of(first, more);
    }

    /** Returns whether messages of this kind can reach interests of that kind. */
    public boolean reaches(InterestKind kind) {
        return reaches.contains(kind);
    }
}
