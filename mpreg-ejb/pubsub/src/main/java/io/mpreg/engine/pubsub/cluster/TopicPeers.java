package io.mpreg.engine.pubsub.cluster;

import io.mpreg.concurrent.Futures;
import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.Questions;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.cluster.spi.MemberQuestion;
import io.mpreg.engine.memory.MemoryAccount;
import io.mpreg.engine.memory.MemoryBudget;
import io.mpreg.engine.pubsub.cluster.protocol.TopicBatchReader;
import io.mpreg.engine.pubsub.cluster.protocol.TopicQuestions;
import io.mpreg.engine.pubsub.deliver.ExchangeContext;
import io.mpreg.engine.time.Clock;
import io.mpreg.engine.time.Scheduler;
import io.mpreg.wire.form.Nothing;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;

/**
 * The state of pub/sub for each other node, with the services and counters that all of them share.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
final class TopicPeers {

    final Cluster cluster;
    final Questions questions;
    final Member self;
    final ExchangeContext shared;
    final Clock clock;
    final TopicBatchReader.Names names;

    /** The workers of the cluster. */
    final Scheduler workers;

    /** The workers of the node, for tasks that wait for a subscriber. */
    final Scheduler blocking;

    /** The bytes that wait for other nodes. */
    final MemoryAccount account;

    /** The limit of that account. */
    final long maxBytes;

    final LongAdder sent = new LongAdder();
    final LongAdder received = new LongAdder();
    final LongAdder handedOver = new LongAdder();
    final LongAdder refused = new LongAdder();
    final LongAdder truncated = new LongAdder();
    final LongAdder lost = new LongAdder();
    final LongAdder unanswered = new LongAdder();

    /** The source of tickets and replay ids. */
    final AtomicLong numbers = new AtomicLong();

    private final Map<Member, TopicPeer> peers = new ConcurrentHashMap<>();

    TopicPeers(Cluster cluster, ExchangeContext shared, MemoryBudget memory) {
        this.cluster = cluster;
        this.questions = cluster.questions();
        this.self = cluster.self();
        this.shared = shared;
        this.workers = cluster.workers();
        this.blocking = new Scheduler(shared.platform.workers(), shared.platform, shared::isClosed);
        this.clock = shared.platform.clock();
        this.names = new TopicBatchReader.Names(shared.node.cluster());
        this.account = memory.account("pubsub.cluster");
        this.maxBytes = memory.limit() / 4;
    }

    TopicPeer of(Member member) {
        TopicPeer known = peers.get(member);
        return known != null
                ? known
                : peers.computeIfAbsent(member, absent -> new TopicPeer(this, member));
    }

    /** Returns the other members. */
    List<Member> others() {
        return cluster.members().stream().filter(member -> !member.equals(self)).toList();
    }

    /** Gives up everything that is in flight to a member. */
    void lose(Member member) {
        TopicPeer peer =
                cluster.members().contains(member) ? peers.get(member) : peers.remove(member);
        if (peer != null) {
            peer.reset("the connection to it was lost");
        }
    }

    /** Asks a member, and counts a failure. */
    <Q, A> CompletableFuture<A> ask(Member member, MemberQuestion<Q, A> question, Q request) {
        return questions
                .ask(member, question, request)
                .whenComplete((answer, failure) -> unanswered.add(failure == null ? 0 : 1));
    }

    /**
     * Completes when the messages that the others have sent here so far are handled, or their nodes
     * are silent.
     */
    CompletableFuture<Void> arrived(Duration patience) {
        MemberQuestion<Nothing, Nothing> drain = TopicQuestions.DRAIN.within(patience);
        return Futures.forAll(
                others(),
                member ->
                        questions
                                .ask(member, drain, Nothing.VALUE)
                                .thenCompose(drained -> of(member).handled())
                                .handle((done, silent) -> true));
    }

    /** Waits until a future is done, however it ends. */
    void await(CompletableFuture<?> future) {
        if (!future.isDone()) {
            cluster.await(future.handle((value, failure) -> true));
        }
    }

    /** Sends the waiting messages to the nodes that still take them. */
    void close() {
        await(Futures.forAll(peers.values(), TopicPeer::handled));
        await(Futures.forAll(peers.values(), peer -> peer.link.drain()));
        peers.values().forEach(peer -> peer.reset("this node is stopping"));
    }
}
