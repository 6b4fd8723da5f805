package io.mpreg.engine.pubsub.cluster;

import io.mpreg.api.MpregSystem;
import io.mpreg.concurrent.Futures;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.pubsub.cluster.protocol.Demand;
import io.mpreg.engine.pubsub.cluster.protocol.TopicQuestions;
import io.mpreg.engine.pubsub.cluster.protocol.WaitList;
import io.mpreg.engine.route.Interest;
import io.mpreg.engine.route.InterestKind;
import io.mpreg.engine.time.Timers;
import io.mpreg.engine.topic.PatternSummary;
import io.mpreg.engine.topic.TopicName;
import io.mpreg.engine.topic.TopicPattern;
import io.mpreg.wire.form.Nothing;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Tells the other nodes directly which events this node's commands wait for; such interests are too
 * short-lived for the catalog. The whole list is repeated while it is not empty, which serves new
 * members and repairs losses. A list that is not repeated expires.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
final class WaitLeases {
    private static final Duration RENEWAL = Duration.ofSeconds(1);
    private static final Duration LEASE = Duration.ofSeconds(30);
    private static final String COMMANDS = TopicName.CONTROL_PREFIX + "rpc.command.";

    private final TopicPeers peers;
    private final AtomicInteger commands = new AtomicInteger();

    /** The waits of other nodes; guarded by itself. */
    private final Map<Member, Held> held = new HashMap<>();

    // Guarded by this.
    private final Map<TopicPattern, Integer> own = new HashMap<>();
    private CompletableFuture<Void> announced = CompletableFuture.completedFuture(null);
    private boolean renewing;

    WaitLeases(TopicPeers peers) {
        this.peers = peers;
        peers.questions.answerLater(
                TopicQuestions.WAITS,
                (from, change) -> {
                    apply(from, change);
                    return CompletableFuture.completedFuture(Nothing.VALUE);
                });
    }

    /** Returns whether an interest is the event wait of a command. */
    static boolean isWait(Interest interest) {
        return interest.kind() == InterestKind.HANDLER && interest.system() == MpregSystem.RPC;
    }

    synchronized void add(TopicPattern pattern) {
        if (own.merge(pattern, 1, Integer::sum) == 1) {
            announced = tell(new WaitList(false, List.of(pattern), List.of()));
        }
        if (!renewing) {
            renewing = true;
            peers.workers.after(RENEWAL, this::renew);
        }
    }

    synchronized void remove(TopicPattern pattern) {
        if (PatternSummary.releases(own, pattern)) {
            tell(new WaitList(false, List.of(), List.of(pattern)));
        }
    }

    /**
     * Returns a future that completes when the other nodes know the waits so far, or have had their
     * time to.
     */
    synchronized CompletableFuture<Void> announced() {
        return announced;
    }

    /** Returns whether another node waits for the end of a command. */
    boolean commandsAwaited() {
        return commands.get() > 0;
    }

    private synchronized void renew() {
        renewing = !own.isEmpty() && !peers.shared.isClosed();
        if (renewing) {
            tell(new WaitList(true, List.copyOf(own.keySet()), List.of()));
            peers.workers.after(RENEWAL, this::renew);
        }
    }

    private CompletableFuture<Void> tell(WaitList change) {

        return Futures.forAll(
                        peers.others(),
                        member -> peers.questions.ask(member, TopicQuestions.WAITS, change))
                .exceptionally(silent -> null);
    }

    /** Drops the waits of a member. */
    void forget(Member member) {
        apply(member, new WaitList(true, List.of(), List.of()));
    }

    private void apply(Member from, WaitList change) {
        synchronized (held) {
            Held waits = held.computeIfAbsent(from, Held::new);
            change.added().forEach(waits::add);
            change.removed().forEach(waits::remove);
            if (change.complete()) {
                Set<TopicPattern> stale = new HashSet<>(waits.patterns);
                change.added().forEach(stale::remove);
                stale.forEach(waits::remove);
            }
            if (waits.expiry != null) {
                waits.expiry.cancel();
            }
            if (waits.patterns.isEmpty()) {
                held.remove(from);
            } else {
                waits.expiry = peers.workers.after(LEASE, () -> forget(from));
            }
        }
    }

    /** The waits of one other node. */
    private final class Held {
        final RemoteInterest interest;
        final Set<TopicPattern> patterns = new HashSet<>();
        Timers.@Nullable Timer expiry;

        Held(Member owner) {
            interest =
                    new RemoteInterest(
                            owner, Demand.PLAIN, InterestKind.HANDLER, "waiting commands");
        }

        void add(TopicPattern pattern) {
            if (patterns.add(pattern)) {
                peers.shared.router.add(pattern, interest);
                commands.addAndGet(pattern.value().startsWith(COMMANDS) ? 1 : 0);
            }
        }

        void remove(TopicPattern pattern) {
            if (patterns.remove(pattern)) {
                peers.shared.router.remove(pattern, interest);
                commands.addAndGet(pattern.value().startsWith(COMMANDS) ? -1 : 0);
            }
        }
    }
}
