package io.mpreg.engine.pubsub.cluster;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.concurrent.Futures;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.cluster.spi.Standing;
import io.mpreg.engine.pubsub.cluster.protocol.NameHolder;
import io.mpreg.engine.pubsub.cluster.protocol.TopicQuestions;
import io.mpreg.engine.pubsub.durable.DurableNames;
import io.mpreg.engine.pubsub.spi.PatternSet;
import io.mpreg.engine.registry.spi.Definition;
import io.mpreg.engine.registry.spi.SharedRegistry;
import io.mpreg.engine.topic.TopicName;
import io.mpreg.wire.form.Nothing;
import io.mpreg.wire.text.LogText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The persistent durable names in the registry, each with the member that collects for it. A
 * guaranteed publication waits while one of its names has no such member, or this node lacks that
 * member's interests.
 *
 * <pre>
 * this node has the name      and the registry has                   this node
 * as a persistent one         none, other terms, or a lost holder    registers itself
 * not as a persistent one     this node, or a lost holder            removes it
 * not at all, nor has any     a lost holder                          has a member adopt it
 * </pre>
 *
 * <p>The copies of a name merge when its holder returns.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class PersistentNames {
    private static final System.Logger LOG = System.getLogger(PersistentNames.class.getName());
    private static final long RETRY_AFTER_MS = 100;
    private static final Duration POLL = Duration.ofMillis(10);
    private static final Duration ADOPTION = Duration.ofSeconds(6);
    private static final Duration RETRY = Duration.ofMillis(500);

    /** The copies of names in the catalogs. */
    interface Copies {
        /** Returns the members that have a copy of a name, persistent or not. */
        Set<Member> holders(String name);

        /** Puts the interests of this node's copy into its catalog. */
        void advertise(String name);

        /** Makes this node collect for the name of a {@link NameDefinition}. */
        CompletableFuture<Nothing> adopt(byte[] definition);
    }

    private record Name(String id, NameHolder holder, PatternSet patterns) {}

    private final TopicPeers peers;
    private final SharedRegistry registry;
    private final Copies copies;

    /** The terms of this node's persistent copies. */
    private final Map<String, byte[]> own = new ConcurrentHashMap<>();

    private final Map<String, Name> names = new ConcurrentHashMap<>();

    /** The names that were not collected, as far as this node knew, when it last looked. */
    private final Map<String, Name> doubtful = new ConcurrentHashMap<>();

    /** The waits for adoptions, which the publications on one topic share. */
    private final Map<TopicName, CompletableFuture<Void>> polls = new ConcurrentHashMap<>();

    private final Set<String> reviewing = ConcurrentHashMap.newKeySet();
    private volatile List<Member> view = List.of();

    PersistentNames(TopicPeers peers, SharedRegistry registry, Copies copies) {
        this.peers = peers;
        this.registry = registry;
        this.copies = copies;
    }

    /** Follows the registry, and introduces this node's names to it if it has never had them. */
    void start() {
        registry.watch(NameHolder.KIND, this::changed);
        if (registry.isFresh()) {
            Map<String, Definition> found = new TreeMap<>();
            // Every copy of this node's catalog has the names that it started with.
            own.forEach(
                    (name, terms) ->
                            found.put(
                                    name,
                                    Definition.provisional(
                                            Definition.idOf(peers.shared.ulids.next()),
                                            new NameHolder(terms, peers.self, 1).toBytes())));
            registry.introduce(NameHolder.KIND, found);
        }
        peers.cluster.onLost(member -> peers.workers.execute(this::reviewAll));
        registry.onCurrent(() -> peers.workers.execute(this::reviewAll));
    }

    /** Notes that this node has a persistent copy of a name. */
    void announce(String name, byte[] terms) {
        if (!Arrays.equals(own.put(name, terms), terms)) {
            review(name);
        }
    }

    /** Notes that this node has no persistent copy of a name. */
    void withdraw(String name) {
        own.remove(name);
        if (names.containsKey(name)) {
            review(name);
        }
    }

    /** Returns the wait until all publishers know a name; empty if there is none. */
    Optional<CompletableFuture<?>> define(String name) {
        byte[] terms = own.get(name);
        Name known = names.get(name);
        if (terms == null) {
            return Optional.empty();
        }
        return known == null || !known.holder.has(terms)
                ? Optional.of(register(name))
                : Optional.<CompletableFuture<?>>of(registry.barrier())
                        .filter(wait -> !wait.isDone());
    }

    boolean isProvisional(String name) {
        return registry.find(NameHolder.KIND, name).filter(Definition::isProvisional).isPresent();
    }

    /**
     * Makes this node the holder of a name, if its copy is persistent. The result completes when
     * all publishers know.
     */
    CompletableFuture<?> register(String name) {
        copies.advertise(name);
        return peers.cluster
                .catalog()
                .propagated()
                .thenComposeAsync(
                        known -> {
                            long version = peers.cluster.catalogVersion(peers.self);
                            return !own.containsKey(name)
                                    ? CompletableFuture.completedFuture(null)
                                    : registry.update(
                                            NameHolder.KIND,
                                            name,
                                            present -> heldHere(name, present, version));
                        },
                        peers.workers);
    }

    private Optional<byte[]> heldHere(
            String name, Optional<Definition> present, long catalogVersion) {
        byte[] terms = own.get(name);
        if (terms == null
                || present.map(one -> NameHolder.of(one.value()))
                        .filter(holder -> holder.member().equals(peers.self) && holder.has(terms))
                        .isPresent()) {
            return present.map(Definition::value);
        }
        return Optional.of(new NameHolder(terms, peers.self, catalogVersion).toBytes());
    }

    /**
     * Returns whether a member collects for each name that a topic matches, and this node has its
     * interests.
     */
    boolean isCollected(TopicName topic) {
        return uncollected(topic) == null;
    }

    /** Refuses a guaranteed message that would miss a name. */
    void requireCollected(TopicName topic) {
        Name name = uncollected(topic);
        if (name != null) {
            peers.refused.increment();
            String node = name.holder.member().node();
            throw MpregException.of(
                    ErrorCode.UNAVAILABLE,
                    "the message on '"
                            + topic
                            + "' was not published: node '"
                            + node
                            + "' is lost, and another is taking over its durable names. Publish it again",
                    Map.of("node", node, "retryAfterMs", RETRY_AFTER_MS));
        }
    }

    /**
     * Returns a future that completes when a topic is collected, and fails if an adoption takes too
     * long.
     */
    CompletableFuture<Void> whenCollected(TopicName topic) {
        if (isCollected(topic)) {
            return CompletableFuture.completedFuture(null);
        }
        CompletableFuture<Void> mine = new CompletableFuture<>();
        CompletableFuture<Void> earlier = polls.putIfAbsent(topic, mine);
        if (earlier != null) {
            return earlier;
        }
        CompletableFuture<Void> polled =
                peers.workers
                        .until(() -> isCollected(topic) || peers.shared.isClosed(), ADOPTION, POLL)
                        .thenRun(() -> requireCollected(topic));
        polled.whenComplete(
                (collected, failure) -> {
                    polls.remove(topic);
                    if (failure == null) {
                        mine.complete(null);
                    } else {
                        mine.completeExceptionally(failure);
                    }
                });
        return mine;
    }

    private @Nullable Name uncollected(TopicName topic) {
        followView();
        if (doubtful.isEmpty()) {
            return null;
        }
        for (Name name : doubtful.values()) {
            if (isCollected(name)) {
                settle(name);
            } else if (name.patterns.matches(topic)) {
                return name;
            }
        }
        return null;
    }

    /* The view changes before a lost member's interests go, so no publication falls in between. */
    @SuppressWarnings("ReferenceEquality") // Each view is a new list.
    private void followView() {
        if (view != peers.cluster.members()) {
            synchronized (this) {
                List<Member> present = peers.cluster.members();
                names.values().stream()
                        .filter(name -> !present.contains(name.holder.member()))
                        .forEach(name -> doubtful.put(name.id, name));
                view = present;
            }
        }
    }

    private synchronized void settle(Name name) {
        if (isCollected(name)) {
            doubtful.remove(name.id, name);
        }
    }

    private boolean isCollected(Name name) {
        Member holder = name.holder.member();
        return holder.equals(peers.self)
                || (peers.cluster.members().contains(holder)
                        && peers.cluster.catalogVersion(holder) >= name.holder.catalogVersion());
    }

    private void changed(String id) {
        Name name =
                registry.find(NameHolder.KIND, id)
                        .map(one -> NameHolder.of(one.value()))
                        .map(holder -> new Name(id, holder, holder.patterns()))
                        .orElse(null);
        synchronized (this) {
            names.compute(id, (same, before) -> name);
            doubtful.compute(id, (same, before) -> name == null || isCollected(name) ? null : name);
        }
        review(id);
    }

    private void reviewAll() {
        followView();
        Stream.concat(own.keySet().stream(), doubtful.keySet().stream())
                .sorted()
                .forEach(this::review);
    }

    /* A step that was taken may have failed, or may have made another one due. */
    private void review(String name) {
        if (!peers.shared.isClosed() && reviewing.add(name)) {
            peers.workers.execute(
                    () -> {
                        reviewing.remove(name);
                        Optional<Supplier<CompletableFuture<?>>> step = step(name);
                        if ((step.isEmpty() && !doubtful.containsKey(name))
                                || !reviewing.add(name)) {
                            return;
                        }
                        Standing standing = peers.cluster.standing();
                        if (!standing.isCurrent() && !registry.actsAlone()) {
                            standing.whenCurrent()
                                    .whenComplete((current, failure) -> again(name, POLL));
                        } else if (step.isEmpty()) {
                            again(name, RETRY);
                        } else {
                            CompletableFuture.completedFuture(step.get())
                                    .thenCompose(Supplier::get)
                                    .whenComplete(
                                            (done, failure) ->
                                                    again(name, failure == null ? POLL : RETRY));
                        }
                    });
        }
    }

    private void again(String name, Duration pause) {
        peers.workers.after(
                pause,
                () -> {
                    reviewing.remove(name);
                    review(name);
                });
    }

    private Optional<Supplier<CompletableFuture<?>>> step(String id) {
        Name known = names.get(id);
        byte[] terms = own.get(id);
        if (known == null) {
            return Optional.<Supplier<CompletableFuture<?>>>of(() -> register(id))
                    .filter(any -> terms != null);
        }
        settle(known);
        Member holder = known.holder.member();
        Set<Member> holders = copies.holders(id);
        boolean mine = holder.equals(peers.self);
        boolean lost = !peers.cluster.members().contains(holder);
        if (terms != null) {
            boolean due =
                    mine
                            ? !known.holder.has(terms)
                            : lost || (isCollected(known) && !holders.contains(holder));
            return due ? Optional.of(() -> register(id)) : Optional.empty();
        }
        if (mine || (lost && holders.contains(peers.self))) {
            return Optional.of(
                    () ->
                            registry.update(
                                    NameHolder.KIND,
                                    id,
                                    present ->
                                            present.filter(
                                                            one ->
                                                                    own.containsKey(id)
                                                                            || !NameHolder.of(
                                                                                            one
                                                                                                    .value())
                                                                                    .member()
                                                                                    .equals(holder))
                                                    .map(Definition::value)));
        }
        return lost && holders.isEmpty() ? Optional.of(() -> replace(known)) : Optional.empty();
    }

    /* All members ask the same one first. */
    private CompletableFuture<?> replace(Name name) {
        List<Member> heirs = new ArrayList<>(peers.cluster.members());
        Collections.rotate(heirs, name.id.hashCode());
        return adopt(name, heirs.iterator())
                .whenComplete(
                        (adopted, failure) -> {
                            if (failure != null && peers.shared.events.warnings.allows()) {
                                LOG.log(
                                        System.Logger.Level.WARNING,
                                        "guaranteed publications for durable name ''{0}'' are refused until node ''{1}'' returns, because no node can adopt it: {2}",
                                        LogText.of(DurableNames.plain(name.id)),
                                        name.holder.member().node(),
                                        LogText.of(Futures.unwrap(failure).getMessage()));
                            }
                        });
    }

    private CompletableFuture<Nothing> adopt(Name name, Iterator<Member> heirs) {
        Member heir = heirs.next();
        CompletableFuture<Nothing> adopted =
                heir.equals(peers.self)
                        ? CompletableFuture.completedFuture(name.holder.terms())
                                .thenComposeAsync(copies::adopt, peers.workers)
                        : peers.ask(heir, TopicQuestions.ADOPT_NAME, name.holder.terms());
        return heirs.hasNext()
                ? adopted.exceptionallyCompose(refused -> adopt(name, heirs))
                : adopted;
    }
}
