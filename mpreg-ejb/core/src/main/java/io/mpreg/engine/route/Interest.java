package io.mpreg.engine.route;

import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregSystem;
import java.util.Optional;

/**
 * A subscription, binding, provider or rule that is registered in the router by pattern and found
 * by topic.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads. Compared by identity.
 */
public interface Interest {

    InterestKind kind();

    /** Returns the id of the subscription, queue, provider or rule. */
    String id();

    /** Returns the system that it belongs to. */
    default MpregSystem system() {
        return kind().system();
    }

    /** Returns human-readable details on its delivery, for explanations. */
    default Optional<String> remark() {
        return Optional.empty();
    }

    /** Returns the human-readable reason why it takes no messages now; empty if it is enabled. */
    default Optional<String> disabled() {
        return Optional.empty();
    }

    /**
     * Returns the guarantee of the copies that a binding takes of publications without one; empty
     * if it takes none. It must not change while the interest is registered.
     */
    default Optional<Guarantee> guaranteeForAll() {
        return Optional.empty();
    }

    /** Returns whether a binding wants a copy of a publication, as far as its selector decides. */
    default boolean selects(UnifiedMessage publication) {
        return true;
    }

    /**
     * Returns the filter of a receiver, which is then spared most messages that fail it. Such a
     * receiver is never {@link #disabled}, and reports a new filter to {@link
     * Router#filterChanged}.
     */
    default MessageFilter filter() {
        return MessageFilter.NONE;
    }

    /**
     * Returns whether every node of the cluster registers it and serves it for its own messages, so
     * that it is no receiver of this node in particular.
     */
    default boolean isOnEveryNode() {
        return false;
    }

    /**
     * Returns whether it is a binding that only gets additional copies, as a subscriber does, and
     * so never displaces a queue.
     */
    default boolean isAdditional() {
        return false;
    }

    /** Returns its location, which must not change while it is registered. */
    default Reach reach() {
        return Reach.LOCAL;
    }
}
