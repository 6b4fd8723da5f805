package io.mpreg.engine.admin.resource;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.cache.CacheEntry;
import io.mpreg.api.cache.CacheStats;
import io.mpreg.api.cache.EntryMetadata;
import io.mpreg.api.cache.GuardedRegions;
import io.mpreg.api.cache.RegionSpec;
import io.mpreg.api.cache.ScanPage;
import io.mpreg.engine.admin.inquiry.Inquiry;
import io.mpreg.engine.admin.inquiry.MemberSteps;
import io.mpreg.engine.admin.inquiry.MemberSteps.Step;
import io.mpreg.engine.admin.inquiry.MetricHistory;
import io.mpreg.engine.admin.inquiry.Paging;
import io.mpreg.engine.admin.inquiry.Row;
import io.mpreg.engine.cache.spi.LastInvalidation;
import io.mpreg.engine.cluster.spi.MemberAnswers;
import io.mpreg.engine.gate.Action;
import io.mpreg.engine.metric.Metric;
import io.mpreg.engine.session.spi.ClusterForms;
import io.mpreg.wire.Fields;
import io.mpreg.wire.Millis;
import io.mpreg.wire.cache.EntryForms;
import io.mpreg.wire.cache.RegionForms;
import io.mpreg.wire.form.Form;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Cache regions and their entries. Looking at an entry counts as no hit, and does not keep it
 * alive.
 */
final class RegionResource {
    /** One member's share of a region. */
    private record RegionPart(String region, String node, List<String> may, Row figures) {}

    /** The last invalidation of an entry, as one member knows it. */
    record InvalidationView(
            String cause,
            String source,
            String actor,
            Instant at,
            String node,
            Optional<String> correlationId) {
        static final Form<InvalidationView> FORM = Form.of(InvalidationView.class);
    }

    /** One member's knowledge of an entry. */
    private record EntryPart(boolean found, Row entry, Optional<InvalidationView> invalidation) {}

    private final Step<List<RegionPart>> regions;
    private final Step<EntryPart> entries;
    private final MetricHistory history;

    RegionResource(MemberSteps steps, MetricHistory history) {
        this.regions = steps.add("regions", Row.form(RegionPart.class).list(), this::ownRegions);
        this.entries = steps.add("entry", Row.form(EntryPart.class), RegionResource::ownEntry);
        this.history = history;
    }

    Row list(Inquiry in) {
        MemberAnswers<List<RegionPart>> all = regions.everywhere(in);
        Map<String, List<RegionPart>> byName =
                all.stream()
                        .flatMap(List::stream)
                        .collect(Collectors.groupingBy(RegionPart::region));
        return Paging.by("region", "region")
                .page(in, byName.values().stream().map(RegionResource::combined), all.silent());
    }

    private static Row combined(List<RegionPart> parts) {
        Row row =
                new Row()
                        .with("region", parts.get(0).region)
                        .with("may", parts.get(0).may)
                        .with("nodes", parts.stream().map(RegionPart::node).sorted().toList());
        row.putAll(Row.sum(parts.stream().map(RegionPart::figures).toList()));
        double hits = Fields.of(row).number("hits");
        return row.with("hitRate", hits / Math.max(1, hits + Fields.of(row).number("misses")));
    }

    private List<RegionPart> ownRegions(Inquiry in) {
        in.authorize(ClusterForms.CATALOG);
        Map<String, Double> rates = history.rates().by(Metric.CACHE_REQUESTS, "region");
        return in.node().cache().regionStats().entrySet().stream()
                .filter(region -> in.permissions().seesRegion(region.getKey()))
                .map(region -> part(in, region.getKey(), region.getValue(), rates))
                .toList();
    }

    private static RegionPart part(
            Inquiry in, String name, CacheStats stats, Map<String, Double> rates) {
        List<String> may = in.may(name, Action.CACHE_READ, Action.CACHE_WRITE);
        if (in.permissions().passesGuard(name)
                && in.mayAsOwner(
                        Action.ADMINISTER,
                        name,
                        in.node().cache().owner(name),
                        in.permissions().allows(Action.CACHE_WRITE, name))) {
            may.add(Action.ADMINISTER.word());
        }
        Row figures =
                new Row()
                        .with("entries", stats.size())
                        .with("bytes", stats.bytes())
                        .with("hits", stats.hits())
                        .with("misses", stats.misses())
                        .with("evictions", stats.evictions())
                        .with("refusals", stats.refusals())
                        .with("invalidations", stats.invalidations())
                        .with("requestsPerSecond", rates.getOrDefault(name, 0.0));
        return new RegionPart(name, in.nodeId(), may, figures);
    }

    /** Returns the settings of a region, as the answering node has them. */
    static Row settings(Inquiry in) {
        in.authorize(ClusterForms.CATALOG);
        String name = in.text("region");
        RegionSpec spec =
                in.node()
                        .cache()
                        .effectiveSpec(name)
                        .filter(any -> in.permissions().seesRegion(name))
                        .orElseThrow(() -> MpregRequestException.notFound("region", name));
        return new Row()
                .with("region", name)
                .with("mode", spec.mode().name())
                .with("policy", spec.policy().name())
                .with("maxEntries", spec.maxEntries().orElseThrow())
                .with("maxBytes", spec.maxBytes().orElseThrow())
                .with("ttlMs", millis(spec.timeToLive()))
                .with("maxIdleMs", millis(spec.maxIdle()))
                .with("refreshAfterMs", millis(spec.refreshAfter()))
                .with("conflict", spec.conflict().name())
                .with("withoutMajority", spec.withoutMajority().name())
                .with("guarded", GuardedRegions.isGuarded(name));
    }

    private static Optional<Long> millis(Optional<Duration> limit) {
        return limit.filter(time -> !time.isZero()).map(Millis::of);
    }

    static Row keys(Inquiry in) {
        int limit = Paging.limit(in, Paging.SIZE);
        String pattern = in.given().text("filter", "#");
        ScanPage page =
                in.perform(
                        RegionForms.SCAN.name(),
                        request ->
                                in.client()
                                        .cache(request.text("region"))
                                        .scan(pattern, limit, request.optionalText("cursor")));
        return new Row().with("items", page.keys()).with("cursor", page.cursor());
    }

    static Row invalidate(Inquiry in) {
        return in.reply(EntryForms.INVALIDATE, in.detached()::invalidate);
    }

    Row entry(Inquiry in) {
        MemberAnswers<EntryPart> all = entries.everywhere(in);
        Optional<InvalidationView> invalidation =
                all.stream()
                        .flatMap(part -> part.invalidation.stream())
                        .findFirst()
                        .map(last -> atSource(last, all));
        return all.stream()
                .filter(EntryPart::found)
                .findFirst()
                .or(() -> invalidation.flatMap(known -> all.stream().findFirst()))
                .orElseThrow(() -> all.notFound("entry", in.text("region") + ":" + in.text("key")))
                .entry
                .with("lastInvalidation", invalidation.map(InvalidationView.FORM::json));
    }

    /* The node that took the request knows more of the cause than those that it told. */
    private static InvalidationView atSource(InvalidationView last, MemberAnswers<EntryPart> all) {
        EntryPart source = last.source.equals("NODE") ? all.byNode().get(last.actor) : null;
        return source == null ? last : source.invalidation.orElse(last);
    }

    private static EntryPart ownEntry(Inquiry in) {
        String region = in.text("region");
        String key = in.text("key");
        Optional<CacheEntry> entry = in.client().cache(region).entry(key);
        Row row =
                new Row()
                        .with("region", region)
                        .with("key", key)
                        .with("node", in.nodeId())
                        .with("found", entry.isPresent());
        if (entry.isPresent()) {
            EntryMetadata about = entry.get().metadata();
            PayloadView.addTo(row, in, entry.get().value().payload())
                    .with("version", about.version())
                    .with("createdAt", about.createdAt())
                    .with("hits", about.hits())
                    .with("ttlLeftMs", about.timeLeft().map(Duration::toMillis))
                    .with("costMs", about.cost().toMillis())
                    .with("tags", about.tags().stream().sorted().toList())
                    .with(
                            "dependsOn",
                            in.node().cache().dependsOn(region, key).stream()
                                    .filter(input -> reads(in, input))
                                    .toList());
        }
        return new EntryPart(
                entry.isPresent(),
                row,
                in.node()
                        .cache()
                        .lastInvalidation(region, key)
                        .map(last -> invalidation(in, last)));
    }

    private static InvalidationView invalidation(Inquiry in, LastInvalidation last) {
        String actor = in.permissions().oversees() ? last.actor() : "";
        String cause =
                (last.by().toLowerCase(Locale.ROOT) + " " + last.selector()).strip()
                        + (actor.isEmpty() ? "" : ", by " + actor);
        return new InvalidationView(
                cause, last.source(), actor, last.at(), in.nodeId(), last.correlationId());
    }

    /* An input may name a key of another region. */
    private static boolean reads(Inquiry in, String input) {
        int colon = input.indexOf(':');
        return colon < 0 || in.permissions().allows(Action.CACHE_READ, input.substring(0, colon));
    }
}
