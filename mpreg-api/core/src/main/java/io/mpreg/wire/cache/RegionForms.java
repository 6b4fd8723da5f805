package io.mpreg.wire.cache;

import static io.mpreg.wire.cache.InRegion.operation;
import static io.mpreg.wire.form.FieldTypes.FLAG;
import static io.mpreg.wire.form.FieldTypes.MILLIS;
import static io.mpreg.wire.form.FieldTypes.ROUNDED;
import static io.mpreg.wire.form.FieldTypes.WHOLE;

import io.mpreg.api.cache.CacheCheck;
import io.mpreg.api.cache.CacheStats;
import io.mpreg.api.cache.PeerWarmUp;
import io.mpreg.api.cache.RegionSpec;
import io.mpreg.api.cache.RegionSpec.Choice;
import io.mpreg.api.cache.ScanPage;
import io.mpreg.wire.Fields;
import io.mpreg.wire.Millis;
import io.mpreg.wire.form.FieldType;
import io.mpreg.wire.form.Form;
import io.mpreg.wire.form.Nothing;
import io.mpreg.wire.form.Operation;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The operations on a whole cache region. */
public final class RegionForms {

    /**
     * The reply to {@code cache.region}.
     *
     * @param differs the settings that an existing region does not have, by their fields
     */
    public record Creation(boolean created, Map<String, Object> differs) {}

    /**
     * A request to create a region.
     *
     * @param declare whether the settings also apply when a write creates the region again
     */
    public record Configuration(RegionSpec spec, boolean declare) {}

    /** A request for one page of keys. */
    public record Scan(String pattern, int limit, Optional<String> cursor) {}

    /** A limit of time. It is rounded up to milliseconds, because 0 means no limit. */
    static final FieldType<Duration> LIFETIME =
            MILLIS.convert(
                    read -> read, (Duration time) -> Millis.bounded(time).plusNanos(999_999));

    static final FieldType<Optional<Duration>> LIMIT = LIFETIME.optional();

    /* A choice is made by the presence of its field, so this takes back the fields of the others. */
    private static final Form<Set<Choice>> CHOSEN =
            Form.byHand(
                    List.of(),
                    in ->
                            Stream.of(Choice.values())
                                    .filter(choice -> in.has(field(choice)))
                                    .collect(Collectors.toSet()),
                    (chosen, out) ->
                            Stream.of(Choice.values())
                                    .filter(choice -> !chosen.contains(choice))
                                    .forEach(choice -> out.remove(field(choice))));

    public static final Form<RegionSpec> SPEC =
            Form.builder(RegionSpec.class)
                    .preset("mode", RegionSpec.Mode.INVALIDATION)
                    .preset("policy", RegionSpec.Policy.W_TINY_LFU)
                    .preset("conflict", RegionSpec.Conflict.VECTOR_CLOCK)
                    .preset("withoutMajority", RegionSpec.WithoutMajority.AUTO)
                    .omitPreset("withoutMajority")
                    .atLeast("maxEntries", 1)
                    .atLeast("maxBytes", 1)
                    .rename("timeToLive", "ttlMs")
                    .as("timeToLive", LIMIT)
                    .as("maxIdle", LIMIT)
                    .as("refreshAfter", LIMIT)
                    .inline("chosen", CHOSEN)
                    .order("mode policy ttlMs maxIdleMs")
                    .build();

    public static final Operation<InRegion<Configuration>, Correlated<Creation>> CONFIGURE =
            operation(
                    "cache.region",
                    Form.builder(Configuration.class)
                            .inline("spec", SPEC)
                            .omitPreset("declare")
                            .build(),
                    Form.builder(Creation.class).omitPreset("differs").build());

    public static final Operation<InRegion<Nothing>, Correlated<Boolean>> REMOVE_REGION =
            operation("cache.region.remove", Nothing.FORM, FLAG.in("removed"));

    public static final Operation<InRegion<Nothing>, Correlated<Long>> CLEAR =
            operation("cache.clear", Nothing.FORM, WHOLE.in("cleared"));

    public static final Operation<InRegion<Scan>, Correlated<ScanPage>> SCAN =
            operation(
                    "cache.scan",
                    Form.builder(Scan.class)
                            .preset("pattern", "#")
                            .preset("limit", 1000)
                            .atLeast("limit", 1)
                            .build(),
                    Form.of(ScanPage.class));

    public static final Operation<InRegion<Nothing>, Correlated<CacheStats>> STATS =
            operation(
                    "cache.stats",
                    Nothing.FORM,
                    Form.builder(CacheStats.class)
                            .as("averageLoadMs", ROUNDED)
                            .omitPreset("refusals")
                            .build());

    public static final Operation<InRegion<Nothing>, Correlated<PeerWarmUp>> WARM =
            operation(
                    "cache.warm",
                    Nothing.FORM,
                    Form.builder(PeerWarmUp.class).nullable("peer").build());

    public static final Operation<InRegion<Boolean>, Correlated<CacheCheck>> CHECK =
            operation(
                    "cache.check",
                    FieldType.<Boolean>of(Fields::flag, repair -> repair ? true : null)
                            .in("repair"),
                    Form.builder(CacheCheck.class)
                            .extra("agrees", CacheCheck::agrees)
                            .sorted("nodes")
                            .order("keys agrees")
                            .build());

    private RegionForms() {}

    private static String field(Choice choice) {
        return choice.name().toLowerCase(Locale.ROOT);
    }
}
