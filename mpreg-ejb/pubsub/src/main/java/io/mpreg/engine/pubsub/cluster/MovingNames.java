package io.mpreg.engine.pubsub.cluster;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.concurrent.Futures;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.pubsub.cluster.protocol.NameClaim;
import io.mpreg.engine.pubsub.cluster.protocol.NameDefinition;
import io.mpreg.engine.pubsub.cluster.protocol.TopicCodec;
import io.mpreg.engine.pubsub.cluster.protocol.TopicQuestions;
import io.mpreg.engine.pubsub.deliver.ListenerAdapter;
import io.mpreg.engine.pubsub.deliver.Subscriber;
import io.mpreg.engine.pubsub.durable.DurableNames;
import io.mpreg.engine.pubsub.durable.NameWatcher;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.form.Nothing;
import io.mpreg.wire.text.LogText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Durable names in memory, which follow their subscribers from node to node. Whenever several nodes
 * have a name, the one with the greatest {@link NameClaim} takes in the others:
 *
 * <ol>
 *   <li>It pauses delivery and waits until all publishers send to it.
 *   <li>The other node ends its listener, waits for the messages on their way, and offers its list.
 *   <li>The taker fetches the list, waits for the messages on their way, and drops those it has
 *       twice.
 *   <li>The other node removes the name.
 * </ol>
 *
 * <p>An application that listens in the JVMs of several nodes at once keeps a copy on each.
 *
 * <p><b>Threads.</b> Thread-safe. One gathering of a name runs at a time.
 */
public final class MovingNames implements NameWatcher {
    private static final System.Logger LOG = System.getLogger(MovingNames.class.getName());
    private static final int ATTEMPTS = 3;
    private static final Duration PAUSE = Duration.ofMillis(100);
    private static final Duration LONG_PAUSE = Duration.ofSeconds(10);

    private final TopicPeers peers;
    private final DurableNames names;
    private final Consumer<Subscriber> advertise;
    private final NameHandovers handovers;

    private final Map<String, NameClaim> claims = new ConcurrentHashMap<>();
    private final Map<String, Map<Member, NameClaim>> rivals = new ConcurrentHashMap<>();

    /** The latest gathering of each name that has one. */
    private final Map<String, CompletableFuture<Integer>> gatherings = new ConcurrentHashMap<>();

    private volatile boolean leaving;

    MovingNames(TopicPeers peers, DurableNames names, Consumer<Subscriber> advertise) {

        this.peers = peers;
        this.names = names;
        this.advertise = advertise;
        this.handovers = new NameHandovers(peers, names, claims, name -> claim(name, false));

        names.watch(this);
        peers.cluster.catalog().watch(NameClaim.KIND, this::claimed);
        peers.questions.answerLater(
                TopicQuestions.ADOPT_NAME, peers.workers, (from, terms) -> adopt(terms));
    }

    /**
     * Returns whether another node has a name, so that a subscriber here must {@link #gather} it.
     */
    public boolean isElsewhere(String name, boolean inProcess) {
        return rivals.containsKey(name)
                && !movable(
                                name,
                                new NameClaim(
                                        true, 1, peers.self.node(), inProcess, isPerNode(name)))
                        .isEmpty();
    }

    /** Returns whether an application listens under a name in the JVM of another node. */
    public boolean isInProcessElsewhere(String name) {
        return rivalsOf(name).values().stream().anyMatch(NameClaim::inProcess);
    }

    /** Returns the other copies of a name that are to become one with this node's. */
    private Map<Member, NameClaim> movable(String name, NameClaim own) {
        Map<Member, NameClaim> others = new HashMap<>(rivalsOf(name));
        others.values().removeIf(other -> other.staysBeside(own));
        return others;
    }

    private Map<Member, NameClaim> rivalsOf(String name) {
        return rivals.getOrDefault(name, Map.of());
    }

    private boolean isPerNode(String name) {
        NameClaim own = claims.get(name);
        return own != null && own.perNode();
    }

    @Override
    public void changed(String name, NameWatcher.Change change) {
        if (change != NameWatcher.Change.DETACHED) {
            handovers.withdraw(name);
        }
        if (change == NameWatcher.Change.REMOVED) {
            claims.remove(name);
            peers.cluster.catalog().remove(NameClaim.KIND, name);

        } else {
            claim(name, change == NameWatcher.Change.ATTACHED);
        }
    }

    /**
     * Announces the state of a name, and returns its subscriber. A renewed claim beats earlier
     * ones.
     */
    private Optional<Subscriber> claim(String name, boolean renewed) {
        return names.with(
                name,
                subscriber -> {
                    long before =
                            Optional.ofNullable(claims.get(name)).map(NameClaim::time).orElse(0L);
                    ListenerAdapter listener = subscriber.listener();
                    NameClaim claim =
                            new NameClaim(
                                    listener != null,
                                    renewed ? peers.cluster.clock().next() : before,
                                    peers.self.node(),
                                    listener != null && listener.isInProcess(),
                                    isPerNode(name));
                    if (rivalsOf(name).values().stream().anyMatch(claim::staysBeside)) {
                        claim = claim.asPerNode();
                    }

                    claims.put(name, claim);
                    peers.cluster
                            .catalog()
                            .put(NameClaim.KIND, name, TopicCodec.body(claim::write));
                    return subscriber;
                });
    }

    private void claimed(Member member, String name, byte @Nullable [] value) {
        Map<Member, NameClaim> all = new HashMap<>(rivalsOf(name));
        if (value == null) {
            all.remove(member);
        } else {
            all.put(member, NameClaim.read(BinaryReader.record(value)));
        }
        if (all.isEmpty()) {
            rivals.remove(name);
        } else {
            rivals.put(name, all);
            review(name);
        }
    }

    private void review(String name) {
        if (!leaving && claims.containsKey(name) && rivals.containsKey(name)) {
            var unused = gather(name);
        }
    }

    /**
     * Takes in the other copies of a name if this one wins, and resumes delivery. Completes with
     * the number of replayed messages, and never fails.
     */
    public CompletableFuture<Integer> gather(String name) {
        CompletableFuture<Integer> own = new CompletableFuture<>();
        CompletableFuture<Integer> before =
                Objects.requireNonNullElse(
                        gatherings.put(name, own), CompletableFuture.completedFuture(0));
        var unused =
                before.thenComposeAsync(replayed -> next(name, replayed, ATTEMPTS), peers.workers)
                        .thenAccept(
                                replayed -> {
                                    if (gatherings.remove(name, own)) {
                                        names.with(name, same -> same)
                                                .ifPresent(subscriber -> subscriber.pause(false));
                                    }
                                    own.complete(replayed);
                                });
        return own;
    }

    private CompletableFuture<Integer> next(String name, int replayed, int attempts) {
        Subscriber target = claim(name, false).orElse(null);
        NameClaim claim = claims.get(name);
        Map<Member, NameClaim> others = claim == null ? Map.of() : movable(name, claim);
        if (target == null
                || claim == null
                || others.isEmpty()
                || !others.values().stream().allMatch(claim::beats)) {
            return CompletableFuture.completedFuture(replayed);
        }
        target.pause(true);
        advertise.accept(target);
        return new NameFetch(
                        peers, names, handovers, name, target, others.keySet().iterator().next())
                .run(claim)
                .handleAsync(
                        (now, failure) ->
                                failure == null
                                        ? next(name, now, attempts)
                                        : failed(name, replayed, attempts - 1, failure),
                        peers.workers)
                .thenCompose(rest -> rest);
    }

    private CompletableFuture<Integer> failed(
            String name, int replayed, int attempts, Throwable failure) {
        if (attempts > 0 && !peers.shared.isClosed()) {
            return peers.workers.pause(PAUSE).thenCompose(later -> next(name, replayed, attempts));
        }
        if (peers.shared.events.warnings.allows()) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "another node still has messages of durable name ''{0}''; this node keeps trying: {1}",
                    LogText.of(DurableNames.plain(name)),
                    LogText.of(Futures.unwrap(failure).getMessage()));
        }
        peers.workers.after(LONG_PAUSE, () -> review(name));
        return CompletableFuture.completedFuture(replayed);
    }

    /**
     * Has other nodes adopt the names, so that they go on collecting. It blocks for a bounded time.
     */
    public void leave() {
        List<Member> others = peers.others();
        boolean first = !leaving;
        leaving = true;
        if (!first || others.isEmpty() || claims.isEmpty()) {
            return;
        }
        // The heirs must know which names have just lost their listeners.
        peers.await(peers.cluster.catalog().propagated());
        List<CompletableFuture<Nothing>> adoptions = new ArrayList<>();
        for (String name : claims.keySet()) {
            if (isPerNode(name)) {
                continue;
            }
            // A rival collects already, and may be taking this copy.
            Member heir =
                    rivalsOf(name).keySet().stream()
                            .findFirst()
                            .orElse(others.get(Math.floorMod(name.hashCode(), others.size())));
            names.with(name, subscriber -> describe(name, subscriber))
                    .ifPresent(
                            request ->
                                    adoptions.add(
                                            peers.questions.ask(
                                                    heir, TopicQuestions.ADOPT_NAME, request)));
        }
        peers.await(Futures.allOf(adoptions));
    }

    /** Takes in names again after {@link #leave}. */
    public void stay() {
        leaving = false;
        claims.keySet().forEach(this::review);
    }

    private static byte[] describe(String name, Subscriber subscriber) {
        return NameDefinition.write(name, subscriber.terms());
    }

    private CompletableFuture<Nothing> adopt(byte[] definition) {
        if (leaving || peers.shared.isClosed()) {
            throw MpregException.of(ErrorCode.UNAVAILABLE, "the node is stopping");
        }
        BinaryReader in = BinaryReader.record(definition);
        String name = in.text();
        names.adopt(name, NameDefinition.read(DurableNames.plain(name), in));
        // The sender may still be taking this node's copy.
        handovers.withdraw(name);
        claim(name, true).ifPresent(advertise);
        return peers.cluster
                .catalog()
                .propagated()
                .thenCompose(known -> gather(name))
                .thenApply(replayed -> Nothing.VALUE);
    }
}
