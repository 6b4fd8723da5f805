package io.mpreg.jcache.entry;

import io.mpreg.api.ErrorCode;
import io.mpreg.jcache.link.Customizations;
import io.mpreg.jcache.link.Warnings;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import javax.cache.expiry.AccessedExpiryPolicy;
import javax.cache.expiry.CreatedExpiryPolicy;
import javax.cache.expiry.EternalExpiryPolicy;
import javax.cache.expiry.ExpiryPolicy;
import javax.cache.expiry.ModifiedExpiryPolicy;
import javax.cache.expiry.TouchedExpiryPolicy;
import org.jspecify.annotations.Nullable;

/**
 * An expiry policy in the terms of a region. The eternal policy, which a configuration has unless
 * it names another, leaves lifetimes to the region.
 *
 * <p><b>Threads.</b> Thread-safe if the policy is.
 */
final class Lifetimes implements AutoCloseable {
    /** The lifetime of an entry that expires at once. The region's zero is that without a limit. */
    static final Duration OVER = Duration.ofMillis(-1);

    private static final Set<Class<?>> STANDARD =
            Set.of(
                    CreatedExpiryPolicy.class,
                    ModifiedExpiryPolicy.class,
                    AccessedExpiryPolicy.class,
                    TouchedExpiryPolicy.class);
    private static final long FOR_EVER_MILLIS = TimeUnit.DAYS.toMillis(36_500);

    private final ExpiryPolicy policy;
    private final Warnings failures;
    private final boolean eternal;
    private final boolean constant;

    Lifetimes(ExpiryPolicy policy, String cache) {
        this.policy = policy;
        this.failures =
                new Warnings(ErrorCode.EXECUTION_FAILED, cache, "its expiry policy has failed");
        this.eternal = policy instanceof EternalExpiryPolicy;
        this.constant =
                eternal || (STANDARD.contains(policy.getClass()) && !OVER.equals(ofCreation()));
    }

    /** Returns whether the region's settings decide. */
    boolean isEternal() {
        return eternal;
    }

    /** Returns whether a write may ask for both lifetimes, without knowing if the entry exists. */
    boolean isConstant() {
        return constant;
    }

    /** Returns the lifetime of a new entry, or null for the region's. */
    @Nullable Duration ofCreation() {
        return eternal ? null : ask(policy::getExpiryForCreation);
    }

    /** Returns the lifetime after an update, or null if it stays. */
    @Nullable Duration ofUpdate() {
        return eternal ? null : ask(policy::getExpiryForUpdate);
    }

    /** Returns the lifetime after a read, or null if it stays. */
    @Nullable Duration ofAccess() {
        return eternal ? null : ask(policy::getExpiryForAccess);
    }

    private @Nullable Duration ask(Supplier<javax.cache.expiry.@Nullable Duration> question) {
        javax.cache.expiry.Duration answer;
        try {
            answer = question.get();
        } catch (RuntimeException e) {
            // The standard asks for a default.
            failures.add(e.toString());
            return null;
        }
        if (answer == null) {
            return null;
        }
        long millis =
                answer.isEternal()
                        ? FOR_EVER_MILLIS
                        : answer.getTimeUnit().toMillis(answer.getDurationAmount());
        return millis == 0
                ? OVER
                : millis >= FOR_EVER_MILLIS ? Duration.ZERO : Duration.ofMillis(millis);
    }

    @Override
    public void close() {
        Customizations.close(policy);
    }
}
