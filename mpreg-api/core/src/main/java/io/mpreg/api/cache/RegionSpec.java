package io.mpreg.api.cache;

import io.mpreg.wire.DurationText;
import io.mpreg.wire.SizeText;
import io.mpreg.wire.name.SettingName;
import io.mpreg.wire.text.ListText;
import java.time.Duration;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;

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
 * @param chosen the settings that were set by their methods, or differ from {@link #defaults}
 * @param withoutMajority the rule for atomic operations on a node that reaches no majority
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
        Optional<Duration> refreshAfter,
        Set<Choice> chosen,
        WithoutMajority withoutMajority) {

    private static final List<String> OPTIONS =
            List.of(
                    "mode",
                    "policy",
                    "max-entries",
                    "max-bytes",
                    "ttl",
                    "max-idle",
                    "refresh-after",
                    "conflict",
                    "without-majority");

    /** A setting that takes the node's default unless it is chosen. */
    public enum Choice {
        /** The mode; otherwise {@code mpreg.cache.mode}. */
        MODE,
        /** The policy; otherwise {@code mpreg.cache.policy}. */
        POLICY,
        /** The conflict rule; otherwise {@code mpreg.cache.conflict}. */
        CONFLICT
    }

    /**
     * The coordination of a region with the other nodes of a cluster. On a single node all modes
     * store and drop entries alike.
     */
    public enum Mode {
        /** Each node has its own entries. */
        LOCAL,
        /**
         * A write drops the other nodes' copies, while the entry of an atomic operation reaches all
         * nodes. A write is published on {@code mpreg.cache.coordination.invalidation.{region}}.
         */
        INVALIDATION,
        /**
         * A write reaches all nodes. It is published on {@code
         * mpreg.cache.coordination.replication.{region}}.
         */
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
        TTL,
        /**
         * Evicts nothing. A write that finds no room in the region or in the node's memory fails
         * with {@link io.mpreg.api.ErrorCode#REGION_FULL}; entries still expire. The mode is {@link
         * Mode#REPLICATED} where it would default to {@link Mode#INVALIDATION}, which drops entries
         * and is therefore refused.
         */
        NO_EVICTION
    }

    /** The rule for concurrent writes of a key on different nodes of a replicated region. */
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

    /** The rule for the atomic operations of a node that reaches no majority of its cluster. */
    public enum WithoutMajority {
        /** Like SERVE in a cluster of two nodes without a witness, and otherwise like REFUSE. */
        AUTO,
        /** They fail without effect, so one of two nodes goes on alone only with a witness. */
        REFUSE,
        /**
         * They go on, so each side of a cut has its own counter or lock. Their writes lose against
         * those of the majority when the sides merge.
         */
        SERVE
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

    /** Creates settings in which the values of {@link #defaults} stand for the node's defaults. */
    public RegionSpec(
            Mode mode,
            Policy policy,
            OptionalLong maxEntries,
            OptionalLong maxBytes,
            Optional<Duration> timeToLive,
            Optional<Duration> maxIdle,
            Conflict conflict,
            Optional<Duration> refreshAfter) {
        this(
                mode,
                policy,
                maxEntries,
                maxBytes,
                timeToLive,
                maxIdle,
                conflict,
                refreshAfter,
                Set.of());
    }

    /** Creates settings with {@link WithoutMajority#AUTO}. */
    public RegionSpec(
            Mode mode,
            Policy policy,
            OptionalLong maxEntries,
            OptionalLong maxBytes,
            Optional<Duration> timeToLive,
            Optional<Duration> maxIdle,
            Conflict conflict,
            Optional<Duration> refreshAfter,
            Set<Choice> chosen) {
        this(
                mode,
                policy,
                maxEntries,
                maxBytes,
                timeToLive,
                maxIdle,
                conflict,
                refreshAfter,
                chosen,
                WithoutMajority.AUTO);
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
        Objects.requireNonNull(withoutMajority, "withoutMajority");
        chosen = mode == Mode.INVALIDATION ? Set.copyOf(chosen) : plus(chosen, Choice.MODE);
        chosen = policy == Policy.W_TINY_LFU ? chosen : plus(chosen, Choice.POLICY);
        chosen = conflict == Conflict.VECTOR_CLOCK ? chosen : plus(chosen, Choice.CONFLICT);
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
        return copy(
                next -> {
                    next.mode = value;
                    next.chosen = plus(chosen, Choice.MODE);
                });
    }

    public RegionSpec policy(Policy value) {
        return copy(
                next -> {
                    next.policy = value;
                    next.chosen = plus(chosen, Choice.POLICY);
                });
    }

    public RegionSpec maxEntries(long entries) {
        return copy(next -> next.maxEntries = OptionalLong.of(entries));
    }

    public RegionSpec maxBytes(long bytes) {
        return copy(next -> next.maxBytes = OptionalLong.of(bytes));
    }

    public RegionSpec timeToLive(Duration life) {
        return copy(next -> next.timeToLive = Optional.of(life));
    }

    public RegionSpec maxIdle(Duration idle) {
        return copy(next -> next.maxIdle = Optional.of(idle));
    }

    public RegionSpec conflict(Conflict rule) {
        return copy(
                next -> {
                    next.conflict = rule;
                    next.chosen = plus(chosen, Choice.CONFLICT);
                });
    }

    public RegionSpec refreshAfter(Duration age) {
        return copy(next -> next.refreshAfter = Optional.of(age));
    }

    public RegionSpec withoutMajority(WithoutMajority rule) {
        return copy(next -> next.withoutMajority = rule);
    }

    /**
     * Returns a copy with settings in the form of {@code mpreg.cache.regions}, such as {@code
     * mode=REPLICATED max-entries=50000 ttl=1h}. The others stay as they are.
     *
     * @throws IllegalArgumentException naming a setting that is unknown, repeated or invalid
     */
    public RegionSpec with(String settings) {
        RegionSpec spec = this;
        Set<String> seen = new HashSet<>();
        for (String word : ListText.fields(ListText.joinOptions(settings))) {
            int at = word.indexOf('=');
            String given = word.substring(0, Math.max(0, at));
            String option = SettingName.find(given, OPTIONS).orElse(given);
            if (!seen.add(option)) {
                throw new IllegalArgumentException("'" + option + "' is set twice");
            }
            try {
                spec = spec.withOption(option, SettingName.withUnit(given, word.substring(at + 1)));
            } catch (IllegalArgumentException | ArithmeticException e) {
                throw new IllegalArgumentException(
                        "'" + word + "' is no option with a valid value", e);
            }
        }
        return spec;
    }

    private RegionSpec withOption(String option, String value) {
        String constant = value.toUpperCase(Locale.ROOT).replace('-', '_');
        return switch (option) {
            case "mode" -> mode(Mode.valueOf(constant));
            case "policy" -> policy(Policy.valueOf(constant));
            case "max-entries" -> maxEntries(positive(Long.parseLong(value)));
            case "max-bytes" -> maxBytes(positive(SizeText.of(value)));
            case "ttl" -> timeToLive(DurationText.of(value));
            case "max-idle" -> maxIdle(DurationText.of(value));
            case "refresh-after" -> refreshAfter(DurationText.of(value));
            case "conflict" -> conflict(Conflict.valueOf(constant));
            case "without-majority" -> withoutMajority(WithoutMajority.valueOf(constant));
            default -> throw new IllegalArgumentException(option);
        };
    }

    private static long positive(long value) {
        if (value < 1) {
            throw new IllegalArgumentException(Long.toString(value));
        }
        return value;
    }

    private static Set<Choice> plus(Set<Choice> chosen, Choice choice) {
        Set<Choice> all = EnumSet.of(choice);
        all.addAll(chosen);
        return Set.copyOf(all);
    }

    private RegionSpec copy(Consumer<Draft> change) {
        Draft next = new Draft();
        change.accept(next);
        return new RegionSpec(
                next.mode,
                next.policy,
                next.maxEntries,
                next.maxBytes,
                next.timeToLive,
                next.maxIdle,
                next.conflict,
                next.refreshAfter,
                next.chosen,
                next.withoutMajority);
    }

    /** A mutable copy of the components that the copy methods change. */
    private final class Draft {
        Mode mode = mode();
        Policy policy = policy();
        OptionalLong maxEntries = maxEntries();
        OptionalLong maxBytes = maxBytes();
        Optional<Duration> timeToLive = timeToLive();
        Optional<Duration> maxIdle = maxIdle();
        Conflict conflict = conflict();
        Optional<Duration> refreshAfter = refreshAfter();
        Set<Choice> chosen = chosen();
        WithoutMajority withoutMajority = withoutMajority();
    }
}
