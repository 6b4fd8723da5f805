package io.mpreg.engine.pubsub.cluster;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.engine.pubsub.cluster.protocol.Assignment;
import io.mpreg.engine.pubsub.cluster.protocol.NameClaim;
import io.mpreg.engine.pubsub.cluster.protocol.TopicBatchWriter;
import io.mpreg.engine.pubsub.cluster.protocol.TopicQuestions;
import io.mpreg.engine.pubsub.deliver.Subscriber;
import io.mpreg.engine.pubsub.durable.DurableNames;
import io.mpreg.engine.route.UnifiedMessage;
import io.mpreg.wire.form.Nothing;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The giving side of a durable name's move. The name keeps its messages, and collects more, until
 * the other node has them.
 *
 * <p><b>Threads.</b> Thread-safe. A handover is made and completed under the lock of the names.
 */
final class NameHandovers {
    private static final int PAGE_BYTES = 256 << 10;
    private static final Duration LIFETIME = Duration.ofMinutes(2);

    private record Handover(long number, List<UnifiedMessage> messages) {}

    private final TopicPeers peers;
    private final DurableNames names;
    private final Map<String, NameClaim> claims;
    private final Consumer<String> announce;
    private final Map<String, Handover> handovers = new ConcurrentHashMap<>();

    /**
     * Registers the handlers, which read this node's claims and announce those that they change.
     */
    NameHandovers(
            TopicPeers peers,
            DurableNames names,
            Map<String, NameClaim> claims,
            Consumer<String> announce) {
        this.peers = peers;
        this.names = names;
        this.claims = claims;
        this.announce = announce;
        peers.questions.answerLater(
                TopicQuestions.CLAIM_NAME,
                peers.workers,
                (from, rival) -> handover(rival.name(), rival.claim()));
        peers.questions.answer(
                TopicQuestions.NAME_PAGE, at -> page(find(at.name(), at.list()), at.position()));
        peers.questions.answerLater(
                TopicQuestions.NAME_TAKEN,
                peers.workers,
                (from, at) -> taken(at.name(), at.list()));
    }

    /** Withdraws the handover of a name that has a new listener or other messages. */
    void withdraw(String name) {
        handovers.remove(name);
    }

    private CompletableFuture<Long> handover(String name, NameClaim rival) {
        names.with(name, subscriber -> giveWay(name, subscriber, rival));
        Function<Subscriber, Long> listing =
                subscriber -> list(name, giveWay(name, subscriber, rival));
        return peers.arrived(TopicQuestions.STEP_TIME)
                .thenApplyAsync(
                        arrived -> names.with(name, listing).orElseThrow(() -> changed(name)),
                        peers.workers);
    }

    private Subscriber giveWay(String name, Subscriber subscriber, NameClaim rival) {
        NameClaim own = claims.getOrDefault(name, rival);
        // Decided here, because the rival's catalog may show a listener that has left.
        if (own.inProcess() && rival.inProcess()) {
            claims.put(name, own.asPerNode());
            announce.accept(name);
            throw changed(name);
        }
        if (!rival.beats(own) || own.staysBeside(rival)) {
            throw changed(name);
        }
        names.displace(name, subscriber);
        return subscriber;
    }

    private long list(String name, Subscriber subscriber) {
        long number = peers.numbers.incrementAndGet();
        List<UnifiedMessage> messages = subscriber.pending();
        // A stopping node has emptied its buffers.
        peers.shared.checkOpen();
        handovers.put(name, new Handover(number, messages));
        peers.workers.after(
                LIFETIME,
                () ->
                        handovers.computeIfPresent(
                                name,
                                (same, handover) -> handover.number == number ? null : handover));
        return number;
    }

    /** Returns a run whose position is the start of the next page; 0 after the last. */
    private byte[] page(Handover handover, int first) {
        TopicBatchWriter run = new TopicBatchWriter();

        int next = first;
        while (next < handover.messages.size() && run.size() < PAGE_BYTES) {
            UnifiedMessage message = handover.messages.get(next++);
            run.message(message, TopicBatchWriter.NOT_RETAINED, Assignment.NONE);
        }
        return TopicBatchWriter.stamp(
                run.finish(), peers.clock.millis(), next < handover.messages.size() ? next : 0);
    }

    private CompletableFuture<Nothing> taken(String name, long number) {
        var unused =
                names.with(
                                name,
                                subscriber -> {
                                    Handover handover = find(name, number);
                                    names.remove(name, subscriber);
                                    return handover;
                                })
                        .orElseThrow(() -> changed(name));
        return peers.cluster.catalog().propagated().thenApply(known -> Nothing.VALUE);
    }

    private Handover find(String name, long number) {
        Handover handover = handovers.get(name);
        if (handover == null || handover.number != number) {
            throw changed(name);
        }
        return handover;
    }

    static MpregException changed(String name) {
        return MpregException.of(
                ErrorCode.CONFLICT,
                "durable name '" + DurableNames.plain(name) + "' has changed during its move");
    }
}
