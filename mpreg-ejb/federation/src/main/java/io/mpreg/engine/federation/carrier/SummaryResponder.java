package io.mpreg.engine.federation.carrier;

import io.mpreg.api.federation.FederationKind;
import io.mpreg.concurrent.Futures;
import io.mpreg.engine.federation.core.FederationHost;
import io.mpreg.engine.federation.protocol.Envelope;
import io.mpreg.engine.federation.protocol.FederationCodec;
import io.mpreg.engine.federation.protocol.InterestSummary;
import io.mpreg.engine.federation.protocol.Question;
import io.mpreg.engine.federation.protocol.RemoteCluster;
import io.mpreg.engine.federation.relay.Relay;
import io.mpreg.engine.federation.rule.ClusterDirectory;
import io.mpreg.engine.federation.rule.CompiledRule;
import io.mpreg.engine.federation.rule.ExportTable;
import io.mpreg.engine.federation.rule.NameFilter;
import io.mpreg.engine.federation.spi.NeighbourSettings;
import io.mpreg.engine.gate.Action;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.rpc.spi.ForeignCalls;
import io.mpreg.engine.topic.NamePatterns;
import io.mpreg.engine.topic.TopicPattern;
import io.mpreg.wire.bin.BinaryWriter;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Answers the questions of other clusters, and sends them each later change. A cluster learns only
 * of receivers that its rules name and that it may reach.
 *
 * <p><b>Threads.</b> Confined to the store loop, except for {@link #announce} and the arrival of
 * signals.
 */
public final class SummaryResponder {

    private record Asked(Envelope envelope, Question question, long at, AtomicLong held) {}

    private final FederationHost host;
    private final ClusterDirectory directory;
    private final Relay relay;
    private final LocalInterests interests;
    private final ForeignCalls rpc;
    private final ForeignIdentity<Permissions> permissions;
    private final Map<String, Asked> askers = new ConcurrentHashMap<>();

    /** The summaries that their clusters have not adopted yet, by cluster and number. */
    private final Map<Map.Entry<String, Long>, CompletableFuture<Void>> underWay =
            new ConcurrentHashMap<>();

    /** The outcome of the next run of {@link #announceNow}. */
    private final AtomicReference<CompletableFuture<Void>> announcement =
            new AtomicReference<>(new CompletableFuture<>());

    private final Runnable announceLater;
    private final PacedTask updates;
    private long summaries;

    public SummaryResponder(
            FederationHost host,
            ClusterDirectory directory,
            Relay relay,
            LocalInterests interests,
            ForeignCalls rpc) {
        this.host = host;
        this.directory = directory;
        this.relay = relay;
        this.interests = interests;
        this.rpc = rpc;
        permissions = new ForeignIdentity<>(host, ClientContext::permissions);
        announceLater = host.storeLoop.coalescing(this::announceNow);
        updates = new PacedTask(host.storeLoop, host.clock, this::sendSummaries);
        Runnable update = host.storeLoop.coalescing(this::update);
        relay.on(
                Envelope.Type.QUESTION,
                envelope -> {
                    if (isNews(envelope)) {
                        update.run();
                    }
                });
        relay.on(
                Envelope.Type.ADOPTED,
                adopted -> settle(Map.entry(adopted.source(), adopted.reference().sequence())));
        interests.onChange(
                () -> {
                    if (!askers.isEmpty()) {
                        update.run();
                    }
                });
        directory.onChange(update);
        // Nobody announces deleted queues, or those that a send creates.
        host.storeLoop.every(host.settings.heartbeat(), update);
    }

    /**
     * Returns a future that completes when the clusters that ask for some names have adopted the
     * present summaries.
     */
    CompletableFuture<Void> announce(Collection<TopicPattern> names) {
        if (askers.values().stream()
                .flatMap(asked -> asked.question.items().stream())
                .noneMatch(item -> names.stream().anyMatch(item.pattern()::overlaps))) {
            return CompletableFuture.completedFuture(null);
        }
        CompletableFuture<Void> next = Objects.requireNonNull(announcement.get());
        announceLater.run();
        return next;
    }

    private void announceNow() {
        CompletableFuture<Void> known = announcement.getAndSet(new CompletableFuture<>());
        sendSummaries();
        Futures.allOf(underWay.values()).thenAccept(known::complete);
    }

    private void settle(Map.Entry<String, Long> summary) {
        Optional.ofNullable(underWay.remove(summary)).ifPresent(adopted -> adopted.complete(null));
    }

    private boolean isNews(Envelope envelope) {
        Asked now =
                new Asked(
                        envelope,
                        Question.of(envelope.body()),
                        host.clock.nanos(),
                        new AtomicLong(envelope.reference().number()));
        Asked before = askers.put(envelope.source(), now);
        return before == null
                || before.held.get() != now.held.get()
                || !before.question.equals(now.question);
    }

    private void update() {

        askers.values()
                .removeIf(asked -> host.elapsed(asked.at, host.settings.silence().plusMinutes(1)));
        if (!askers.isEmpty()) {
            updates.changed();
        }
    }

    private void sendSummaries() {
        // A node that is not current may miss receivers, so the source must not rule out any.
        boolean current =
                host.node.cluster().map(cluster -> cluster.standing().isCurrent()).orElse(true);
        List<String> names = host.ownQueues(Runnable::run).list();
        for (Asked asked : askers.values()) {
            InterestSummary known = summary(asked, names);
            byte[] summary = BinaryWriter.record((current ? known : known.outdated())::write);
            long digest = FederationCodec.digest(summary);
            if (asked.held.getAndSet(digest) != digest) {
                Map.Entry<String, Long> key = Map.entry(asked.envelope.source(), ++summaries);
                if (directory.table().cluster(key.getKey()).isReachable()) {
                    underWay.put(key, new CompletableFuture<>());
                    host.storeLoop.after(Announcer.MAX_WAIT, () -> settle(key));
                }
                relay.send(asked.envelope.answer(Envelope.Type.SUMMARY, summary).at(summaries));
            }
        }
    }

    private InterestSummary summary(Asked asked, List<String> queueNames) {
        Permissions rights = permissions.of(asked.envelope.source());
        Predicate<TopicPattern> published = somePass(asked, FederationKind.PUBSUB);
        // A rule that is wholly forbidden here is a mistake, which shows only if its messages are
        // refused.
        Stream<TopicPattern> forbidden =
                asked.question.patterns(FederationKind.PUBSUB).stream()
                        .filter(pattern -> !admitsSome(asked, FederationKind.PUBSUB, pattern));
        return new InterestSummary(
                FederationCodec.digest(asked.envelope.body()),
                Stream.concat(
                                Stream.concat(
                                                interests.topics().stream(),
                                                forwarded(asked).stream())
                                        .filter(published),
                                forbidden)
                        .distinct()
                        .toList(),
                interests.bindings().stream()
                        .filter(published.or(somePass(asked, FederationKind.QUEUE)))
                        .toList(),
                queueNames.stream()
                        .filter(passes(asked, FederationKind.QUEUE))
                        .filter(name -> rights.allows(Action.SEND, name))
                        .toList(),
                rpc.signatures(
                        passes(asked, FederationKind.RPC)
                                .and(name -> rights.allows(Action.CALL, name))));
    }

    private List<NeighbourSettings> terms(Asked asked) {
        List<String> route = asked.envelope.route();
        NeighbourSettings link = host.settings.terms(route.get(route.size() - 2));
        return List.of(link, host.settings.links().getOrDefault(asked.envelope.source(), link));
    }

    private Predicate<String> passes(Asked asked, FederationKind kind) {
        NamePatterns wanted = new NamePatterns(asked.question.patterns(kind));
        return name ->
                wanted.matches(name)
                        && terms(asked).stream()
                                .allMatch(terms -> NameFilter.admits(terms, kind, name));
    }

    private Predicate<TopicPattern> somePass(Asked asked, FederationKind kind) {
        List<TopicPattern> wanted = asked.question.patterns(kind);
        return pattern ->
                wanted.stream().anyMatch(pattern::overlaps) && admitsSome(asked, kind, pattern);
    }

    private boolean admitsSome(Asked asked, FederationKind kind, TopicPattern pattern) {
        return terms(asked).stream().allMatch(terms -> NameFilter.admitsSome(terms, kind, pattern));
    }

    /* Returns the topics that this cluster's rules would forward to clusters that the asker does not serve itself. */
    private Set<TopicPattern> forwarded(Asked asked) {
        ExportTable table = directory.table();
        Set<TopicPattern> patterns = new TreeSet<>();
        for (Question.Item item : asked.question.items()) {
            if (item.kind() != FederationKind.PUBSUB || item.targets().isEmpty()) {
                continue;
            }
            for (RemoteCluster next : table.clusters()) {
                if (!item.targets().contains(next.name())
                        && !asked.envelope.route().contains(next.name())) {
                    table.rules(FederationKind.PUBSUB, next.name())
                            .forEach(
                                    rule ->
                                            wantedThrough(rule, next, table)
                                                    .filter(item.pattern()::overlaps)
                                                    .forEach(patterns::add));
                }
            }
        }
        return patterns;
    }

    private static Stream<TopicPattern> wantedThrough(
            CompiledRule rule, RemoteCluster next, ExportTable table) {
        if (!table.isCurrent(next.name())) {
            return Stream.of(rule.pattern());
        }
        List<TopicPattern> mapped = rule.mappedPatterns();
        boolean unchanged = mapped.equals(List.of(rule.pattern()));
        return Stream.concat(next.summary().topics().stream(), next.summary().bindings().stream())
                .filter(wanted -> mapped.stream().anyMatch(wanted::overlaps))
                .map(
                        wanted ->
                                unchanged && rule.pattern().covers(wanted)
                                        ? wanted
                                        : rule.pattern());
    }
}
