package io.mpreg.engine.cache.spi;

import static io.mpreg.engine.SettingRanges.atLeast;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.cache.RegionSpec;
import io.mpreg.engine.cache.spi.RegionDifferences.Difference;
import java.time.Duration;
import java.util.Collections;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The limits and defaults of a node's cache.
 *
 * @param maxRegions {@code mpreg.cache.max-regions}: the limit of regions per node
 * @param maxEntries {@code mpreg.cache.max-entries}: the default entry limit of a region
 * @param maxBytes {@code mpreg.cache.max-bytes}: the default size limit of a region's values
 * @param timeToLive {@code mpreg.cache.ttl}: the default time to live of an entry, or 0 for no
 *     limit
 * @param loadTimeout {@code mpreg.cache.load-timeout}: how long a caller waits for another caller's
 *     load of the same key
 * @param events {@code mpreg.cache.events}: the events published on {@code mpreg.cache.events}.
 *     {@code HIT} and {@code MISS} can be added, and {@code none} turns all off.
 * @param rules {@code mpreg.cache.event-rules}: rules that choose the published events for each
 *     region. See {@code docs/reference/configuration.md#cache-rules}.
 * @param triggers {@code mpreg.cache.invalidate-on}: the invalidations that messages trigger. See
 *     {@code docs/reference/configuration.md#cache-rules}.
 * @param coordination the settings for peers and periodic work
 * @param mode {@code mpreg.cache.mode}: the default mode of a region. See {@code
 *     docs/how-to/cache.md#in-a-cluster}.
 * @param policy {@code mpreg.cache.policy}: the default eviction policy. See {@code
 *     docs/how-to/cache.md#limits}.
 * @param conflict {@code mpreg.cache.conflict}: the default rule for concurrent writes. {@code
 *     VECTOR_CLOCK} uses {@code mpreg.cache.resolver}.
 * @param regions {@code mpreg.cache.regions}: the regions that the node creates when it starts. See
 *     {@code docs/reference/configuration.md#cache-rules}.
 */
public record CacheSettings(
        int maxRegions,
        long maxEntries,
        long maxBytes,
        Optional<Duration> timeToLive,
        Duration loadTimeout,
        Set<CacheEvent> events,
        List<EventRule> rules,
        List<InvalidationTrigger> triggers,
        CoordinationSettings coordination,
        RegionSpec.Mode mode,
        RegionSpec.Policy policy,
        RegionSpec.Conflict conflict,
        Map<String, RegionSpec> regions) {

    public CacheSettings {
        atLeast("maxRegions", maxRegions, 1);
        atLeast("maxEntries", maxEntries, 1);
        atLeast("maxBytes", maxBytes, 1);
        events = Set.copyOf(events);
        rules = List.copyOf(rules);
        triggers = List.copyOf(triggers);
        regions = Collections.unmodifiableMap(new TreeMap<>(regions));
    }

    /** Returns the defaults, which publish all events except reads. */
    public static CacheSettings defaults() {
        return new CacheSettings(
                1000,
                10_000,
                64L << 20,
                Optional.empty(),
                Duration.ofSeconds(30),
                EnumSet.complementOf(EnumSet.of(CacheEvent.HIT, CacheEvent.MISS)),
                List.of(),
                List.of(),
                CoordinationSettings.defaults(),
                RegionSpec.defaults().mode(),
                RegionSpec.defaults().policy(),
                RegionSpec.defaults().conflict(),
                Map.of());
    }

    /**
     * Validates region settings.
     *
     * @throws MpregRequestException if a setting is out of range
     */
    public static void check(RegionSpec spec) {
        if (spec.maxEntries().orElse(1) < 1) {
            throw MpregRequestException.field("maxEntries", "it must be at least 1");
        }
        if (spec.maxBytes().orElse(1) < 1) {
            throw MpregRequestException.field("maxBytes", "it must be at least 1");
        }
        if (spec.policy() == RegionSpec.Policy.NO_EVICTION
                && spec.mode() == RegionSpec.Mode.INVALIDATION
                && spec.chosen().contains(RegionSpec.Choice.MODE)) {
            throw MpregRequestException.field(
                    "mode",
                    "INVALIDATION drops entries, which the policy NO_EVICTION must keep; choose REPLICATED or LOCAL");
        }
        check("timeToLive", spec.timeToLive());
        check("maxIdle", spec.maxIdle());
        check("refreshAfter", spec.refreshAfter());
    }

    private static void check(String field, Optional<Duration> duration) {
        if (duration.isPresent() && duration.get().isNegative()) {
            throw MpregRequestException.field(field, "it is negative");
        }
    }

    /** Fills in the mode, policy and conflict rule that a caller has not chosen. */
    public RegionSpec complete(RegionSpec spec) {
        Set<RegionSpec.Choice> chosen = spec.chosen();
        RegionSpec.Mode preset =
                spec.policy() == RegionSpec.Policy.NO_EVICTION
                                && mode == RegionSpec.Mode.INVALIDATION
                        ? RegionSpec.Mode.REPLICATED
                        : mode;
        return spec.mode(chosen.contains(RegionSpec.Choice.MODE) ? spec.mode() : preset)
                .policy(chosen.contains(RegionSpec.Choice.POLICY) ? spec.policy() : policy)
                .conflict(chosen.contains(RegionSpec.Choice.CONFLICT) ? spec.conflict() : conflict);
    }

    public long entriesOf(RegionSpec spec) {
        return spec.maxEntries().orElse(maxEntries);
    }

    public long bytesOf(RegionSpec spec) {
        return spec.maxBytes().orElse(maxBytes);
    }

    public Optional<Duration> timeToLiveOf(RegionSpec spec) {
        return limit(spec.timeToLive().or(() -> timeToLive));
    }

    /** Compares settings, with the defaults applied; see {@link RegionDifferences#differences}. */
    public Map<String, Difference> differences(RegionSpec has, RegionSpec asked, boolean declared) {
        Map<String, Difference> all = new LinkedHashMap<>();
        RegionSpec unset = RegionSpec.defaults();
        Set<RegionSpec.Choice> chosen = declared ? asked.chosen() : Set.of();
        if (asked.mode() != unset.mode() || chosen.contains(RegionSpec.Choice.MODE)) {
            all.put("mode", new Difference(has.mode(), asked.mode()));
        }
        if (asked.policy() != unset.policy() || chosen.contains(RegionSpec.Choice.POLICY)) {
            all.put("policy", new Difference(has.policy(), asked.policy()));
        }
        if (asked.conflict() != unset.conflict() || chosen.contains(RegionSpec.Choice.CONFLICT)) {
            all.put("conflict", new Difference(has.conflict(), asked.conflict()));
        }
        if (asked.withoutMajority() != unset.withoutMajority() || declared) {
            all.put(
                    "withoutMajority",
                    new Difference(has.withoutMajority(), asked.withoutMajority()));
        }
        asked.maxEntries()
                .ifPresent(value -> all.put("maxEntries", new Difference(entriesOf(has), value)));
        asked.maxBytes()
                .ifPresent(value -> all.put("maxBytes", new Difference(bytesOf(has), value)));
        asked.timeToLive()
                .ifPresent(value -> all.put("timeToLive", difference(timeToLiveOf(has), value)));
        asked.maxIdle().ifPresent(value -> all.put("maxIdle", difference(has.maxIdle(), value)));
        asked.refreshAfter()
                .ifPresent(value -> all.put("refreshAfter", difference(has.refreshAfter(), value)));
        all.values().removeIf(one -> one.has().equals(one.asked()));
        return all;
    }

    private static Difference difference(Optional<Duration> has, Duration asked) {
        return new Difference(has.orElse(Duration.ZERO), asked);
    }

    /** Maps a duration of 0, which means no limit, to empty. */
    public static Optional<Duration> limit(Optional<Duration> duration) {
        return duration.filter(some -> !some.isZero());
    }
}
