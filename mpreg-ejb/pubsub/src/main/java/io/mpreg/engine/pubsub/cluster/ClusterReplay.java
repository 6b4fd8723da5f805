package io.mpreg.engine.pubsub.cluster;

import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.pubsub.backlog.BacklogReplay;
import io.mpreg.engine.pubsub.cluster.protocol.BacklogQuery;
import io.mpreg.engine.pubsub.cluster.protocol.TopicQuestions;
import io.mpreg.engine.pubsub.deliver.SubscriptionHandle;
import io.mpreg.engine.pubsub.spi.SubscriptionTerms;
import io.mpreg.engine.route.UnifiedMessage;
import io.mpreg.engine.time.Deadlines;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * The replay of all nodes' backlogs to one subscription.
 *
 * <ol>
 *   <li>From its registration on, the subscription ignores the live messages of the other nodes.
 *   <li>When they know its interest, each is asked for its backlog. Between two publications the
 *       node fixes the end of its answer and puts a seam into its live stream.
 *   <li>The messages behind a node's seam are live. They wait in the buffer until all answers are
 *       merged.
 * </ol>
 *
 * <p><b>Threads.</b> Used by one thread at a time.
 */
final class ClusterReplay {
    /** Added to the age asked for, to cover the time that the question takes. */
    private static final long MARGIN_MILLIS = 10_000;

    /** The time after which a seam counts as lost with its connection. */
    private static final Duration SEAM_TIME = Duration.ofSeconds(30);

    private final TopicPeers peers;
    private final BacklogPages pages;
    private final SubscriptionSpec spec;
    private final SubscriptionTerms terms;
    private final BacklogReplay replay;
    private final long id;
    private final long subscribedAt;
    private List<Member> members = List.of();

    ClusterReplay(
            TopicPeers peers,
            BacklogPages pages,
            SubscriptionSpec spec,
            SubscriptionTerms terms,
            BacklogReplay replay) {
        this.peers = peers;
        this.pages = pages;
        this.spec = spec;
        this.terms = terms;
        this.replay = replay;
        this.subscribedAt = peers.clock.millis();
        this.id = peers.numbers.incrementAndGet();
    }

    /** Stops live messages until the seams come. Runs together with the registration. */
    void begin() {
        members = peers.others();
        members.forEach(member -> peers.of(member).replaying.put(id, terms));
    }

    /** Collects the messages once the interest is known everywhere, and starts the delivery. */
    CompletableFuture<Void> complete(CompletableFuture<Void> known, SubscriptionHandle handle) {
        return collect(
                known,
                handle,
                replay.retained().stream()
                        .map(entry -> RetainedMessage.of(entry, peers.self))
                        .toList());
    }

    /** Returns the messages of this node alone. */
    List<UnifiedMessage> localMessages() {
        return replay.messages();
    }

    /**
     * Adds the other nodes' messages to a subscription that has had those of this node. Needs the
     * sequencer lock.
     */
    void catchUp(SubscriptionHandle handle, CompletableFuture<Void> known) {
        if (handle.hold()) {
            begin();
            var unused = collect(known, handle, List.of());
        }
    }

    private CompletableFuture<Void> collect(
            CompletableFuture<Void> known, SubscriptionHandle handle, List<RetainedMessage> local) {
        long now = peers.clock.millis();
        expireSeams(peers, members, id);
        BacklogQuery query =
                BacklogQuery.first(
                        terms.patterns(),
                        terms.filter(),
                        Deadlines.after(age(local, now), MARGIN_MILLIS),
                        id);
        return known.thenCompose(
                        done ->
                                pages.fetch(
                                        members,
                                        TopicQuestions.BACKLOG,
                                        query,
                                        peer -> peer.replaying.remove(id)))
                .thenAcceptAsync(
                        fetched -> {
                            List<UnifiedMessage> past =
                                    replay.wanted(
                                            BacklogMerge.replay(local, fetched.messages()),
                                            fetched.lostUntil(),
                                            subscribedAt);
                            handle.check(replay);
                            handle.open(past);
                        },
                        peers.workers);
    }

    /* Static, so that the timer does not keep the subscription. */
    private static void expireSeams(TopicPeers peers, List<Member> members, long id) {
        List<TopicPeer> asked = members.stream().map(peers::of).toList();
        peers.shared
                .platform
                .timers()
                .schedule(SEAM_TIME, () -> asked.forEach(peer -> peer.replaying.remove(id)));
    }

    private long age(List<RetainedMessage> local, long now) {
        if (spec.since().isEmpty()) {
            return Deadlines.after(
                    Math.max(0, now - subscribedAt), Deadlines.millis(spec.backlog()));
        }
        return local.stream()
                .filter(one -> one.message().id().equals(spec.since().get()))
                .mapToLong(one -> Math.max(0, now - one.millis()))
                .findFirst()
                .orElse(Deadlines.NEVER);
    }
}
