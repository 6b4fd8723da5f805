package io.mpreg.engine.gate;

import io.mpreg.api.MpregLimitException;
import io.mpreg.engine.time.TokenBucket;
import java.util.Collection;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A client's rates, and its user's share of the node's limits. Applications without a user, and
 * ordinary clients of an open node, have neither.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
@SuppressWarnings("EnumOrdinal") // indexes an array in memory
public final class UserLimits {
    /** The things of which a user may hold only a share. */
    public enum Resource {
        SESSIONS,
        SUBSCRIPTIONS,
        OPEN_CALLS,
        DURABLE_CALLS,
        QUEUES,
        REGIONS
    }

    /** The usage of one user, over all of the user's clients. */
    static final class Account {
        private final TokenBucket rate;
        private final AtomicIntegerArray held = new AtomicIntegerArray(Resource.values().length);

        Account(TokenBucket rate) {
            this.rate = rate;
        }
    }

    private final AccessPolicy policy;
    private final Caller caller;
    private final Rights rights;
    private final @Nullable Account account;
    private final @Nullable TokenBucket rate;

    UserLimits(
            AccessPolicy policy,
            Caller caller,
            Rights rights,
            @Nullable Account account,
            @Nullable TokenBucket rate) {
        this.policy = policy;
        this.caller = caller;
        this.rights = rights;
        this.account = account;
        this.rate = rate;
    }

    /** Returns whether the caller's usage is counted. */
    public boolean apply() {
        return account != null;
    }

    /** Counts a session, or throws {@link MpregLimitException}. */
    public void acquireSession() {
        take(Resource.SESSIONS, policy.settings().userSessions());
    }

    /** Counts one unit against the share of a limit, or throws {@link MpregLimitException}. */
    public void acquire(Resource resource, int nodeLimit) {
        if (account != null) {
            take(resource, share(nodeLimit));
        }
    }

    /** Gives back one acquired unit. */
    public void release(Resource resource) {
        if (account != null) {
            account.held.decrementAndGet(resource.ordinal());
        }
    }

    /** Checks that the user may own one more of the things that outlast clients. */
    public <T> void checkShare(
            Resource resource, int nodeLimit, Collection<T> existing, Function<T, String> owner) {
        int share = share(nodeLimit);
        if (account != null
                && existing.size() >= share
                && owned(existing.stream().map(owner)) >= share) {
            throw exhausted(resource, share);
        }
    }

    private long owned(Stream<String> owners) {
        String user = Caller.folded(caller.owner());
        return owners
                .collect(Collectors.groupingBy(Function.identity(), Collectors.counting()))
                .entrySet()
                .stream()
                .filter(owner -> Caller.folded(owner.getKey()).equals(user))
                .mapToLong(Map.Entry::getValue)
                .sum();
    }

    /**
     * Counts requests against the rates of a public page, or throws {@link MpregLimitException}.
     */
    public void charge(int requests) {
        if (rate != null && account != null && requests > 0) {
            charge(rate, requests, "connection", "rate");
            charge(account.rate, requests, "user", "user-rate");
        }
    }

    private void charge(TokenBucket bucket, int requests, String holder, String key) {
        long wait = bucket.take(requests);
        if (wait > 0) {
            policy.denials().countLimited();
            throw MpregLimitException.refusal(
                    "this "
                            + holder
                            + " may make "
                            + bucket.rate()
                            + " requests or commands a second (mpreg.security.public-page."
                            + key
                            + "); send fewer",
                    bucket.rate(),
                    wait);
        }
    }

    /** Returns whether an administrator has limited the user's rate. */
    public boolean isLimited() {
        return rights.present().rate() != null;
    }

    /**
     * Counts a request against the rate of a limited user, or throws {@link MpregLimitException}.
     */
    public void chargeUser() {
        TokenBucket bucket = rights.present().rate();
        long wait = bucket == null ? 0 : bucket.take(1);
        if (bucket != null && wait > 0) {
            policy.denials().countLimited();
            throw MpregLimitException.refusal(
                    "an administrator has limited "
                            + caller.label()
                            + " to "
                            + bucket.rate()
                            + " requests a second; send fewer",
                    bucket.rate(),
                    wait);
        }
    }

    private int share(int nodeLimit) {
        return (int) Math.ceil(nodeLimit * policy.settings().userShare());
    }

    private void take(Resource resource, int limit) {
        if (account != null && account.held.incrementAndGet(resource.ordinal()) > limit) {
            release(resource);
            throw exhausted(resource, limit);
        }
    }

    private MpregLimitException exhausted(Resource resource, int limit) {
        policy.denials().countLimited();
        return MpregLimitException.of(
                caller.label()
                        + " has "
                        + limit
                        + " "
                        + resource.name().toLowerCase(Locale.ROOT).replace('_', ' ')
                        + ", which is the limit for one user (mpreg.security.user-"
                        + (resource == Resource.SESSIONS ? "sessions" : "share")
                        + ")",
                limit);
    }
}
