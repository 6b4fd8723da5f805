package io.mpreg.engine.pubsub.cluster;

import io.mpreg.concurrent.Futures;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.cluster.spi.MemberQuestion;
import io.mpreg.engine.pubsub.backlog.Backlog;
import io.mpreg.engine.pubsub.backlog.BacklogEntry;
import io.mpreg.engine.pubsub.cluster.protocol.Assignment;
import io.mpreg.engine.pubsub.cluster.protocol.BacklogQuery;
import io.mpreg.engine.pubsub.cluster.protocol.TopicBatchReader;
import io.mpreg.engine.pubsub.cluster.protocol.TopicBatchWriter;
import io.mpreg.engine.pubsub.cluster.protocol.TopicQuestions;
import io.mpreg.engine.pubsub.spi.MessageWeight;
import io.mpreg.engine.route.UnifiedMessage;
import io.mpreg.engine.time.Deadlines;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Reads the backlogs of other nodes, and serves this node's backlog to them. A node serves its own
 * publications, and those that it received from nodes that have left.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
final class BacklogPages {
    private static final int PAGE_BYTES = 1 << 20;

    /**
     * The answers of other nodes.
     *
     * @param lostUntil the latest timestamp of a message that they may have left out
     */
    record Fetched(List<RetainedMessage> messages, long lostUntil) {}

    private final TopicPeers peers;
    private final Backlog backlog;

    BacklogPages(TopicPeers peers, Backlog backlog) {
        this.peers = peers;
        this.backlog = backlog;
        peers.questions.answerLater(TopicQuestions.BACKLOG, this::serveBacklog);
        peers.questions.answerLater(
                TopicQuestions.LATEST,
                (from, query) -> {
                    long end = Math.min(query.end(), backlog.end());
                    return CompletableFuture.supplyAsync(
                            () -> page(latest(query, end), end, Backlog.NOTHING_LOST),
                            peers.workers);
                });
    }

    private CompletableFuture<byte[]> serveBacklog(Member from, BacklogQuery query) {
        long end;
        peers.shared.sequencer.lock();
        try {
            end = Math.min(query.below(), backlog.end());
            if (query.replay() != 0) {
                peers.of(from).link.send(out -> out.seam(query.replay()));
            }
        } finally {
            peers.shared.sequencer.unlock();
        }
        return CompletableFuture.supplyAsync(
                () -> {
                    List<BacklogEntry> found = select(query, end);
                    return page(found, end, backlog.lostUntil(query.patterns(), Backlog.BEGINNING));
                },
                peers.workers);
    }

    private List<BacklogEntry> select(BacklogQuery query, long end) {
        long now = peers.clock.millis();
        Set<Long> members =
                peers.others().stream().map(Member::incarnation).collect(Collectors.toSet());
        List<BacklogEntry> found = backlog.select(query.patterns(), end);
        found.removeIf(
                entry ->
                        now - entry.message.timestamp() > query.extent()
                                || !query.filter().passes(entry.message)
                                || (entry instanceof BacklogEntry.Received copy
                                        && members.contains(copy.origin)));
        return found;
    }

    /** Returns this node's candidates for the latest values, oldest first. */
    List<BacklogEntry> latest(BacklogQuery query, long end) {
        return backlog.latest(query.patterns(), (int) query.extent()).stream()
                .flatMap(message -> backlog.newest(message.topic(), end).stream())
                .filter(entry -> entry.order < query.below())
                .sorted(BacklogEntry.BY_ORDER)
                .toList();
    }

    private byte[] page(List<BacklogEntry> entries, long end, long lostUntil) {
        TopicBatchWriter out = new TopicBatchWriter();
        if (lostUntil != Backlog.NOTHING_LOST) {
            out.lost(lostUntil);
        }
        long origin = peers.self.incarnation();
        for (int i = entries.size() - 1; i >= 0; i--) {
            if (out.size() >= PAGE_BYTES) {
                out.more(entries.get(i).order + 1, end);
                break;
            }
            RetainedMessage one = RetainedMessage.of(entries.get(i), peers.self);
            if (one.origin() != origin) {
                origin = one.origin();
                out.origin(origin);
            }
            out.message(one.message(), one.sequence(), Assignment.NONE);
        }
        return TopicBatchWriter.stamp(out.finish(), peers.clock.millis(), 0);
    }

    /**
     * Asks members for their messages, newest first, until these fill the size of one backlog or
     * the memory for other nodes.
     *
     * @param silent hears of each member that does not answer
     * @return a future that never fails
     */
    CompletableFuture<Fetched> fetch(
            List<Member> members,
            MemberQuestion<BacklogQuery, byte[]> question,
            BacklogQuery query,
            Consumer<TopicPeer> silent) {
        AtomicLong bytes = new AtomicLong();
        List<Fetch> all =
                members.stream()
                        .map(member -> new Fetch(peers.of(member), question, bytes))
                        .toList();
        return Futures.forAll(
                        all,
                        one ->
                                one.from(query)
                                        .exceptionally(
                                                failure -> {
                                                    silent.accept(one.peer);
                                                    one.lostUntil(Deadlines.NEVER);
                                                    return null;
                                                }))
                .thenApply(
                        done -> {
                            peers.account.release(bytes.get());
                            return new Fetched(
                                    all.stream().flatMap(one -> one.found.stream()).toList(),
                                    all.stream()
                                            .mapToLong(one -> one.lostUntil)
                                            .max()
                                            .orElse(Backlog.NOTHING_LOST));
                        });
    }

    /** The pages of one member. */
    private final class Fetch implements TopicBatchReader.Visitor {
        final TopicPeer peer;
        final List<RetainedMessage> found = new ArrayList<>();
        private final MemberQuestion<BacklogQuery, byte[]> question;
        private final AtomicLong bytes;
        private long origin;
        private long more;
        private long end;
        private long lostUntil = Backlog.NOTHING_LOST;

        Fetch(TopicPeer peer, MemberQuestion<BacklogQuery, byte[]> question, AtomicLong bytes) {
            this.peer = peer;
            this.question = question;
            this.bytes = bytes;
        }

        CompletableFuture<Void> from(BacklogQuery query) {
            long asked = peers.clock.millis();
            return peers.ask(peer.member, question, query)
                    .thenCompose(
                            page -> {
                                read(page, asked);
                                boolean room =
                                        bytes.get() < peers.shared.settings.backlogBytes()
                                                && peers.account.used() < peers.maxBytes;
                                if (more > 0 && !room) {
                                    peers.truncated.increment();
                                    // The pages come newest first.
                                    lostUntil(found.get(found.size() - 1).millis());
                                }
                                return more > 0 && room
                                        ? from(query.next(more, end))
                                        : CompletableFuture.completedFuture(null);
                            });
        }

        private void read(byte[] page, long asked) {
            long now = peers.clock.millis();
            TopicBatchReader batch = new TopicBatchReader(page, 0, page.length, peers.names, now);
            origin = peer.member.incarnation();
            more = 0;
            batch.read(this, peer.clockOffset(asked, now, batch.sentMillis()), Integer.MAX_VALUE);
        }

        @Override
        public void message(UnifiedMessage message, long sequence, Assignment assignment) {
            found.add(
                    new RetainedMessage(
                            message,
                            origin,
                            sequence,
                            message.timestamp(),
                            origin == peer.member.incarnation()));
            int weight = MessageWeight.of(message);
            bytes.addAndGet(weight);
            peers.account.add(weight);
        }

        @Override
        public void lostUntil(long millis) {
            lostUntil = Math.max(lostUntil, millis);
        }

        @Override
        public void origin(long incarnation) {
            origin = incarnation;
        }

        @Override
        public void more(long below, long asOf) {
            more = below;
            end = asOf;
        }
    }
}
