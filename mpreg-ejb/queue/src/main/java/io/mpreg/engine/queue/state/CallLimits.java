package io.mpreg.engine.queue.state;

import io.mpreg.api.Headers;
import io.mpreg.api.MpregLimitException;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.queue.capacity.QueueCapacity;
import io.mpreg.engine.queue.spi.QueueSubscription;
import io.mpreg.engine.queue.spi.SubscriptionLimits;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The room in the queue of a function. Guarded by the queue's lock.
 *
 * <p>A function keeps its message until those that it publishes are stored, so a full queue in a
 * chain could never drain. Such messages have a reserve beyond the limits, and count against no
 * user's share.
 */
final class CallLimits {
    /** The reserve: this number of messages, and half the limit of bytes. */
    private static final int CHAINED_MESSAGES = 100_000;

    private static final long RETRY_AFTER_MS = 1_000;

    private final QueueCapacity capacity;

    // A restart or a move of the queue forgets whose messages it has.
    private final IdentityHashMap<Copy, Share> shareOf = new IdentityHashMap<>(0);
    private final Map<String, Share> shares = new HashMap<>(0);

    private static final class Share {
        final String user;
        int messages;

        Share(String user) {
            this.user = user;
        }
    }

    CallLimits(QueueCapacity capacity) {
        this.capacity = capacity;
    }

    /** Throws if there is no room for a publication. */
    void admit(QueueSubscription function, Headers headers) {
        SubscriptionLimits limits = function.limits();
        boolean chained = isChained(headers);
        if (capacity.messages().taken() - (chained ? CHAINED_MESSAGES : 0) >= limits.messages()
                || capacity.bytes().taken() - (chained ? limits.bytes() / 2 : 0)
                        >= limits.bytes()) {
            throw MpregLimitException.refusal(
                    "function '%s' is at its capacity of %s waiting calls or %s bytes (mpreg.rpc.durable-calls, mpreg.queue.max-bytes)"
                            .formatted(function.name(), limits.messages(), limits.bytes()),
                    limits.messages(),
                    RETRY_AFTER_MS);
        }
        Share share = user(headers).map(shares::get).orElse(null);
        if (share != null && share.messages >= limits.buffer()) {
            throw MpregLimitException.refusal(
                    "function '%s' has %s waiting calls of this user, which is the limit for one (mpreg.security.user-share)"
                            .formatted(function.name(), limits.buffer()),
                    limits.buffer(),
                    RETRY_AFTER_MS);
        }
    }

    void added(Copy copy, Headers headers) {
        user(headers)
                .ifPresent(
                        user -> {
                            Share share = shares.computeIfAbsent(user, Share::new);
                            share.messages++;
                            shareOf.put(copy, share);
                        });
    }

    void ended(Copy copy) {
        Share share = shareOf.isEmpty() ? null : shareOf.remove(copy);
        if (share != null && --share.messages == 0) {
            shares.remove(share.user);
        }
    }

    private static Optional<String> user(Headers headers) {
        return isChained(headers) ? Optional.empty() : headers.principal().map(Caller::folded);
    }

    private static boolean isChained(Headers headers) {
        return headers.get(Headers.CHAIN).isPresent();
    }
}
