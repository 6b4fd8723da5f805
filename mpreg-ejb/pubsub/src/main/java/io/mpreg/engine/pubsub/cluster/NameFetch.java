package io.mpreg.engine.pubsub.cluster;

import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.cluster.spi.MemberQuestion;
import io.mpreg.engine.pubsub.buffer.MovedMessages;
import io.mpreg.engine.pubsub.cluster.protocol.NameClaim;
import io.mpreg.engine.pubsub.cluster.protocol.TopicBatchReader;
import io.mpreg.engine.pubsub.cluster.protocol.TopicQuestions;
import io.mpreg.engine.pubsub.deliver.Subscriber;
import io.mpreg.engine.pubsub.durable.DurableNames;
import io.mpreg.engine.route.UnifiedMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * The taking side of one move of a durable name.
 *
 * <p><b>Threads.</b> The steps run one after another, on workers.
 */
final class NameFetch {

    private final TopicPeers peers;
    private final DurableNames names;
    private final NameHandovers ownHandovers;
    private final String name;
    private final Subscriber target;

    private final Member source;

    /** The messages that are fetched, but not merged. */
    private final List<UnifiedMessage> fetched = new ArrayList<>();

    private long handover;

    NameFetch(
            TopicPeers peers,
            DurableNames names,
            NameHandovers ownHandovers,
            String name,
            Subscriber target,
            Member source) {
        this.peers = peers;
        this.names = names;
        this.ownHandovers = ownHandovers;
        this.name = name;
        this.target = target;

        this.source = source;
    }

    /** Completes with the number of replayed messages, once the source has given up the name. */
    CompletableFuture<Integer> run(NameClaim claim) {
        TopicQuestions.Claim request = new TopicQuestions.Claim(name, claim);
        return peers.cluster
                .catalog()
                .propagated()
                .thenCompose(
                        known -> peers.questions.ask(source, TopicQuestions.CLAIM_NAME, request))
                .thenCompose(
                        number -> {
                            handover = number;
                            return pages(0);
                        })
                .thenCompose(all -> peers.arrived(TopicQuestions.STEP_TIME))
                .thenApplyAsync(
                        arrived ->
                                names.with(name, this::merge)
                                        .orElseThrow(() -> NameHandovers.changed(name)),
                        peers.workers)
                .thenCompose(
                        replayed -> ask(TopicQuestions.NAME_TAKEN, 0).thenApply(gone -> replayed));
    }

    private <A> CompletableFuture<A> ask(
            MemberQuestion<TopicQuestions.ListPosition, A> step, long position) {
        return peers.ask(
                source, step, new TopicQuestions.ListPosition(name, handover, (int) position));
    }

    private CompletableFuture<Void> pages(long first) {
        return ask(TopicQuestions.NAME_PAGE, first).thenComposeAsync(this::received, peers.workers);
    }

    private CompletableFuture<Void> received(byte[] page) {
        long now = peers.clock.millis();
        TopicBatchReader run = new TopicBatchReader(page, 0, page.length, peers.names, now);
        long behind = now - run.sentMillis();

        run.read(
                (message, sequence, assignment) -> fetched.add(message),
                Math.abs(behind) <= MovedMessages.CLOCK_TOLERANCE_MILLIS ? 0 : behind,
                Integer.MAX_VALUE);
        return run.position() == 0
                ? CompletableFuture.completedFuture(null)
                : pages(run.position());
    }

    private int merge(Subscriber present) {
        if (present != target) {
            throw NameHandovers.changed(name);
        }
        ownHandovers.withdraw(name);
        int replayed = present.merge(fetched);
        fetched.clear();
        return replayed;
    }
}
