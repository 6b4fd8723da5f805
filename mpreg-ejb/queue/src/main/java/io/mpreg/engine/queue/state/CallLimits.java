package io.mpreg.engine.queue.state;

import io.mpreg.api.Headers;
import io.mpreg.api.MpregLimitException;
import io.mpreg.api.Ulid;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.queue.capacity.QueueCapacity;
import io.mpreg.engine.queue.spi.QueueSubscription;
import io.mpreg.engine.queue.spi.SubscriptionLimits;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The room in the queue of a function. Guarded by the queue's lock.
 *
 * <p>A function keeps its message until those that it publishes are stored, so a full queue in a
 * chain could never drain. Such messages have a reserve beyond the limits, of which each user has a
 * share too. A user's messages in the reserve leave the room within the limits to the others.
 */
public final class CallLimits {
    /** The reserve: this number of messages, and half the limit of bytes. */
    private static final int CHAINED_MESSAGES = 100_000;

    private static final long RETRY_AFTER_MS = 1_000;

    private final QueueCapacity capacity;

    // A restart or a move of the queue forgets whose messages it has.
    private final IdentityHashMap<Copy, Share> shareOf = new IdentityHashMap<>(0);
    private final Map<String, Share> shares = new HashMap<>(0);

    /** The admitted messages that are not stored yet. */
    private final Map<Ulid, Share> writing = new HashMap<>(0);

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
        long beyond = capacity.messages().taken() - limits.messages();
        if (beyond >= CHAINED_MESSAGES
                || (!chained && beyond >= 0 && beyond >= beyondShares(function))
                || capacity.bytes().taken() - (chained ? limits.bytes() / 2 : 0)
                        >= limits.bytes()) {
            throw MpregLimitException.refusal(
                    "function '%s' is at its capacity of %s waiting calls or %s bytes (mpreg.rpc.durable-calls, mpreg.queue.max-bytes)"
                            .formatted(function.name(), limits.messages(), limits.bytes()),
                    limits.messages(),
                    RETRY_AFTER_MS);
        }
        Share share = user(headers).map(shares::get).orElse(null);
        long perUser = perUser(function, chained);
        if (share != null && share.messages >= perUser) {
            throw MpregLimitException.refusal(
                    "function '%s' has %s waiting calls of this user, which is the limit for one (mpreg.security.user-share)"
                            .formatted(function.name(), perUser),
                    perUser,
                    RETRY_AFTER_MS);
        }
    }

    private static long perUser(QueueSubscription function, boolean chained) {
        long share = function.function().orElseThrow().perUser();
        return chained ? share + share * CHAINED_MESSAGES / function.limits().messages() : share;
    }

    private long beyondShares(QueueSubscription function) {
        long perUser = perUser(function, false);
        return shares.values().stream()
                .mapToLong(share -> Math.max(0, share.messages - perUser))
                .sum();
    }

    /** Returns the users who have used up their share, with or without that of the reserve. */
    public Set<String> usersAtLimit(QueueSubscription function, boolean chained) {
        long perUser = perUser(function, chained);
        return shares.values().stream()
                .filter(share -> share.messages >= perUser)
                .map(share -> share.user)
                .collect(Collectors.toUnmodifiableSet());
    }

    /**
     * Counts a message from its admission on, because its publisher need not wait for the write.
     */
    public void writeBegins(Ulid id, String user) {
        writing.computeIfAbsent(id, any -> take(user));
    }

    /** Ends that count. */
    public void writeEnded(Ulid id) {
        release(writing.remove(id));
    }

    void added(Copy copy, Headers headers) {
        user(headers)
                .ifPresent(
                        user -> {
                            shareOf.put(copy, take(user));
                            writeEnded(copy.id());
                        });
    }

    void ended(Copy copy) {
        release(shareOf.isEmpty() ? null : shareOf.remove(copy));
    }

    private Share take(String user) {
        Share share = shares.computeIfAbsent(user, Share::new);
        share.messages++;
        return share;
    }

    private void release(@Nullable Share share) {
        if (share != null && --share.messages == 0) {
            shares.remove(share.user);
        }
    }

    /** Returns the user against whose share a message counts. */
    public static Optional<String> user(Headers headers) {
        return headers.principal().map(Caller::folded);
    }

    private static boolean isChained(Headers headers) {
        return headers.get(Headers.CHAIN).isPresent();
    }
}
