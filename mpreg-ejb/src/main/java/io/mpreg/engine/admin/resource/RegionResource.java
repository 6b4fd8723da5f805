package io.mpreg.engine.admin.resource;

import io.mpreg.api.cache.CacheEntry;
import io.mpreg.api.cache.CacheStats;
import io.mpreg.api.cache.EntryMetadata;
import io.mpreg.engine.admin.inquiry.Handlers;
import io.mpreg.engine.admin.inquiry.Inquiry;
import io.mpreg.engine.admin.inquiry.MetricHistory;
import io.mpreg.engine.admin.inquiry.Paging;
import io.mpreg.engine.admin.inquiry.Row;
import io.mpreg.engine.cache.spi.LastInvalidation;
import io.mpreg.engine.gate.Action;
import io.mpreg.engine.metric.Metric;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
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
    private final Handlers handlers;
    private final MetricHistory history;

    RegionResource(Handlers handlers, MetricHistory history) {
        this.handlers = handlers;
        this.history = history;
    }

    void register() {
        handlers.add("listRegions", this::regions)
                .add("regions.part", this::ownRegions)
                .add("listKeys", RegionResource::keys)
                .add("getEntry", this::entry)
                .add("entry.part", RegionResource::ownEntry)
                .add("invalidateEntries", in -> in.run("cache.invalidate"));
    }

    private Row regions(Inquiry in) {
        Handlers.Gathered all = handlers.gather("regions.part", in);
        return Paging.by("region", "region")
                .page(
                        in,
                        all
                                .items()
                                .collect(Collectors.groupingBy(row -> row.text("region")))
                                .values()
                                .stream()
                                .map(RegionResource::combined),
                        all.unanswered());
    }

    private static Row combined(List<Row> parts) {
        Row row =
                new Row()
                        .withFrom(parts.get(0), "region", "may")
                        .with(
                                "nodes",
                                parts.stream().map(part -> part.text("node")).sorted().toList());
        row.putAll(Row.sum(parts));
        return row.with(
                "hitRate",
                row.number("hits") / Math.max(1, row.number("hits") + row.number("misses")));
    }

    private Row ownRegions(Inquiry in) {
        in.authorizeMonitor("cluster.catalog");
        Map<String, Double> rates = history.rates().by(Metric.CACHE_REQUESTS, "region");
        List<Row> rows = new ArrayList<>();
        in.node()
                .cache()
                .regionStats()
                .forEach(
                        (name, stats) -> {
                            if (in.permissions().seesRegion(name)) {
                                rows.add(
                                        row(in, name, stats)
                                                .with(
                                                        "requestsPerSecond",
                                                        rates.getOrDefault(name, 0.0)));
                            }
                        });
        return new Row().with("items", rows);
    }

    private static Row row(Inquiry in, String name, CacheStats stats) {
        List<String> may = in.may(name, Action.CACHE_READ, Action.CACHE_WRITE);
        if (in.mayAsOwner(
                Action.ADMINISTER,
                name,
                in.node().cache().owner(name),
                in.permissions().allows(Action.CACHE_WRITE, name))) {
            may.add(Action.ADMINISTER.word());
        }
        return new Row()
                .with("region", name)
                .with("node", in.nodeId())
                .with("entries", stats.size())
                .with("bytes", stats.bytes())
                .with("hits", stats.hits())
                .with("misses", stats.misses())
                .with("evictions", stats.evictions())
                .with("invalidations", stats.invalidations())
                .with("may", may);
    }

    private static Row keys(Inquiry in) {
        Row page =
                in.run(
                        "cache.scan",
                        new Row()
                                .withFrom(in.given(), "region", "cursor")
                                .with("pattern", in.given().get("filter"))
                                .with("limit", (long) Paging.limit(in, Paging.SIZE)));
        return new Row().with("items", page.list("keys")).withFrom(page, "cursor");
    }

    private Row entry(Inquiry in) {
        Handlers.Gathered all = handlers.gather("entry.part", in);
        Collection<Row> parts = all.byNode().values();
        // The node that took the request knows more of the cause than those that it told.
        Optional<Row> invalidation =
                parts.stream()
                        .map(part -> part.row("lastInvalidation"))
                        .filter(last -> !last.isEmpty())
                        .findFirst()
                        .map(
                                last ->
                                        last.text("source").equals("NODE")
                                                ? Row.of(
                                                        Row.of(all.byNode().get(last.text("actor")))
                                                                .getOrDefault(
                                                                        "lastInvalidation", last))
                                                : last);
        return parts.stream()
                .filter(part -> part.flag("found"))
                .findFirst()
                .or(() -> invalidation.map(known -> parts.iterator().next()))
                .orElseThrow(() -> all.missing("entry", in.text("region") + ":" + in.text("key")))
                .with("lastInvalidation", invalidation);
    }

    private static Row ownEntry(Inquiry in) {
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
        return row.with(
                "lastInvalidation",
                in.node()
                        .cache()
                        .lastInvalidation(region, key)
                        .map(last -> invalidation(in, last)));
    }

    private static Row invalidation(Inquiry in, LastInvalidation last) {
        String actor = in.permissions().oversees() ? last.actor() : "";
        return new Row()
                .with(
                        "cause",
                        (last.by().toLowerCase(Locale.ROOT) + " " + last.selector()).strip()
                                + (actor.isEmpty() ? "" : ", by " + actor))
                .with("source", last.source())
                .with("actor", actor)
                .with("at", last.at())
                .with("node", in.nodeId())
                .with("correlationId", last.correlationId());
    }

    /* An input may name a key of another region. */
    private static boolean reads(Inquiry in, String input) {
        int colon = input.indexOf(':');
        return colon < 0 || in.permissions().allows(Action.CACHE_READ, input.substring(0, colon));
    }
}
