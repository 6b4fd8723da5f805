package io.mpreg.api.cache;

import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The settings of a cache region. Empty settings take the node's defaults.
 *
 * @param mode the coordination with peers; see {@link Mode}
 * @param policy the eviction policy
 * @param maxEntries the capacity in entries
 * @param maxBytes the capacity in bytes of values
 * @param timeToLive the lifetime of an entry after its write; 0 for no limit
 * @param maxIdle the lifetime of an entry after its last read; 0 for no limit
 * @param conflict the rule for concurrent writes on peers; see {@link Conflict}
 * @param refreshAfter the age at which {@link CacheClient#getOrLoad} reloads an entry in the
 *     background and returns the old value meanwhile; 0 for never
 * @since 0.1
 */
public record RegionSpec(
        Mode mode,
        Policy policy,
        OptionalLong maxEntries,
        OptionalLong maxBytes,
        Optional<Duration> timeToLive,
        Optional<Duration> maxIdle,
        Conflict conflict,
        Optional<Duration> refreshAfter) {

    /**
     * The coordination of a region with peers. A node has no peers in this version, so all modes
     * store and drop entries alike.
     */
    public enum Mode {
        /** No coordination. */
        LOCAL,
        /** Each write is published on {@code mpreg.cache.coordination.invalidation.{region}}. */
        INVALIDATION,
        /** Each write is published on {@code mpreg.cache.coordination.replication.{region}}. */
        REPLICATED
    }

    /** The eviction policy of a full region. */
    public enum Policy {
        /** Evicts by frequency and recency of use. */
        W_TINY_LFU,
        /** Evicts the least recently used entry. */
        LRU,
        /** Evicts the least frequently used entry. */
        LFU,
        /** Evicts from the lowest of four LRU segments. */
        S4LRU,
        /** Evicts the entry that is cheapest to compute again, relative to its use and size. */
        COST_BASED,
        /** Evicts entries without dependents first. */
        DEPENDENCY_AWARE,
        /** Evicts the entry that expires first. */
        TTL
    }

    /**
     * The rule for concurrent writes of a key on different nodes. A node has no peers in this
     * version, so the rule is accepted and has no effect.
     */
    public enum Conflict {
        /** The latest write wins, by the nodes' clocks. */
        LAST_WRITER_WINS,
        /**
         * A write replaces the values its writer had seen; among concurrent writes the latest wins.
         */
        VECTOR_CLOCK,
        /**
         * Like VECTOR_CLOCK, but the highest {@link PutOptions#quality()} wins among concurrent
         * writes.
         */
        HIGHEST_QUALITY,
        /**
         * Like VECTOR_CLOCK, and a {@code conflict} event lists the values so that the application
         * can write the right one.
         */
        MANUAL
    }

    /** Creates settings with the default conflict rule and no refresh. */
    public RegionSpec(
            Mode mode,
            Policy policy,
            OptionalLong maxEntries,
            OptionalLong maxBytes,
            Optional<Duration> timeToLive,
            Optional<Duration> maxIdle) {
        this(
                mode,
                policy,
                maxEntries,
                maxBytes,
                timeToLive,
                maxIdle,
                Conflict.VECTOR_CLOCK,
                Optional.empty());
    }

    public RegionSpec {
        Objects.requireNonNull(mode, "mode");
        Objects.requireNonNull(policy, "policy");
        Objects.requireNonNull(maxEntries, "maxEntries");
        Objects.requireNonNull(maxBytes, "maxBytes");
        Objects.requireNonNull(timeToLive, "timeToLive");
        Objects.requireNonNull(maxIdle, "maxIdle");
        Objects.requireNonNull(conflict, "conflict");
        Objects.requireNonNull(refreshAfter, "refreshAfter");
    }

    /** Returns the default settings. */
    public static RegionSpec defaults() {
        return new RegionSpec(
                Mode.INVALIDATION,
                Policy.W_TINY_LFU,
                OptionalLong.empty(),
                OptionalLong.empty(),
                Optional.empty(),
                Optional.empty());
    }

    public RegionSpec mode(Mode value) {
        return with(value, policy, maxEntries, maxBytes, timeToLive, maxIdle);
    }

    public RegionSpec policy(Policy value) {
        return with(mode, value, maxEntries, maxBytes, timeToLive, maxIdle);
    }

    public RegionSpec maxEntries(long entries) {
        return with(mode, policy, OptionalLong.of(entries), maxBytes, timeToLive, maxIdle);
    }

    public RegionSpec maxBytes(long bytes) {
        return with(mode, policy, maxEntries, OptionalLong.of(bytes), timeToLive, maxIdle);
    }

    public RegionSpec timeToLive(Duration life) {
        return with(mode, policy, maxEntries, maxBytes, Optional.of(life), maxIdle);
    }

    public RegionSpec maxIdle(Duration idle) {
        return with(mode, policy, maxEntries, maxBytes, timeToLive, Optional.of(idle));
    }

    public RegionSpec conflict(Conflict rule) {
        return new RegionSpec(
                mode, policy, maxEntries, maxBytes, timeToLive, maxIdle, rule, refreshAfter);
    }

    public RegionSpec refreshAfter(Duration age) {
        return new RegionSpec(
                mode,
                policy,
                maxEntries,
                maxBytes,
                timeToLive,
                maxIdle,
                conflict,
                Optional.of(age));
    }

    private RegionSpec with(
            Mode mode,
            Policy policy,
            OptionalLong maxEntries,
            OptionalLong maxBytes,
            Optional<Duration> timeToLive,
            Optional<Duration> maxIdle) {
        return new RegionSpec(
                mode, policy, maxEntries, maxBytes, timeToLive, maxIdle, conflict, refreshAfter);
    }
}
