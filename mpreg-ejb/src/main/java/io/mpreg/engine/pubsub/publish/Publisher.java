package io.mpreg.engine.pubsub.publish;

import io.mpreg.api.Correlation;
import io.mpreg.api.Guarantee;
import io.mpreg.api.Headers;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.MpregSystem;
import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.PublishReceipt;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.pubsub.backlog.Backlog;
import io.mpreg.engine.pubsub.deliver.BlockedOffers;
import io.mpreg.engine.pubsub.deliver.ExchangeContext;
import io.mpreg.engine.pubsub.deliver.StorageOutcomes;
import io.mpreg.engine.pubsub.deliver.Subscriber;
import io.mpreg.engine.pubsub.deliver.SubscriberGroup;
import io.mpreg.engine.pubsub.event.PublicationRecorder;
import io.mpreg.engine.route.Interest;
import io.mpreg.engine.route.InterestKind;
import io.mpreg.engine.route.MessageKind;
import io.mpreg.engine.route.Provenance;
import io.mpreg.engine.route.Target;
import io.mpreg.engine.route.UnifiedMessage;
import io.mpreg.engine.time.Deadlines;
import io.mpreg.engine.time.UlidRun;
import io.mpreg.engine.topic.TopicName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Makes messages of publications, keeps them and brings them to everyone they reach.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
public final class Publisher {

    /** There is no burst. */
    private static final long NO_BURST = Long.MIN_VALUE;

    private final ExchangeContext hub;
    private final Backlog backlog;
    private final MemoryPressure relief;
    private final Provenance provenance;
    private final TopicNameCache topics = new TopicNameCache();
    private final PublicationRecorder publications;

    /** Guarded by the turn. */
    private final DeduplicationWindow deduplication;

    /** Guarded by the turn. */
    private final UlidRun ids;

    /** The time of the burst under way; guarded by the turn. */
    private long burstMillis = NO_BURST;

    public Publisher(ExchangeContext hub, Backlog backlog, MemoryPressure relief) {
        this.hub = hub;
        this.backlog = backlog;
        this.relief = relief;
        this.publications = new PublicationRecorder(hub.monitor);
        this.ids = new UlidRun(hub.ulids);
        this.deduplication =
                new DeduplicationWindow(hub.settings.dedupeWindow(), hub.platform.clock());
        this.provenance = Provenance.local(MpregSystem.PUBSUB, hub.node.cluster());
    }

    /** Begins a burst, in which what the calling thread publishes has one time. */
    public void begin() {
        hub.sequencer.lock();
        burstMillis = hub.platform.clock().millis();
    }

    /** Ends the burst of the calling thread. */
    public void end() {
        burstMillis = NO_BURST;
        hub.sequencer.unlock();
    }

    /** Publishes a message that nobody has to keep. */
    public PublishReceipt publish(ClientContext context, Publication publication, boolean mayWait) {
        TopicName topic = admitted(context, publication);
        Payload payload = context.encode(publication.payload());
        Headers headers = Correlation.onto(publication.headers());
        Ulid given = publication.messageId().orElse(null);
        boolean patient = mayBlock(context, mayWait);
        UnifiedMessage message;
        int matched;
        List<BlockedOffers.Offer> debts = List.of();
        hub.sequencer.lock();
        try {
            long now = burstMillis == NO_BURST ? hub.platform.clock().millis() : burstMillis;
            Ulid id = given != null ? given : ids.next(now);
            message = message(id, topic, publication, payload, headers, now);
            matched = sequence(message, now, patient, given == null);
            debts = hub.sequencer.isOutermost() ? hub.owed.take() : debts;
        } finally {
            hub.sequencer.unlock();
        }
        debts.forEach(BlockedOffers.Offer::complete);
        return new PublishReceipt(message.id(), headers.correlationId(), matched);
    }

    /* Publishers wait for nobody on behalf of a connection. */
    private static boolean mayBlock(ClientContext context, boolean mayWait) {
        return mayWait && context.caller().origin() != Caller.Origin.REMOTE;
    }

    private TopicName admitted(ClientContext context, Publication publication) {
        hub.checkOpen();
        TopicName topic = topics.of(publication.topic());
        context.gate().admitPublish(context.caller(), topic);
        context.gate().admitHeaders(context.caller(), publication.headers());
        check(publication);
        return topic;
    }

    private UnifiedMessage message(
            Ulid id,
            TopicName topic,
            Publication publication,
            Payload payload,
            Headers headers,
            long now) {
        return new UnifiedMessage(
                id,
                topic,
                MessageKind.PUBSUB,
                publication.guarantee(),
                publication.priority(),
                payload,
                headers,
                provenance,
                now,
                deadline(publication, now));
    }

    /** The message of a publication that is to be kept. */
    UnifiedMessage message(ClientContext context, Publication publication) {
        TopicName topic = admitted(context, publication);
        Payload payload = context.encode(publication.payload());
        return message(
                publication.messageId().orElseGet(hub.ulids::next),
                topic,
                publication,
                payload,
                Correlation.onto(publication.headers()),
                hub.platform.clock().millis());
    }

    /**
     * Brings a message that is to be kept to everyone it reaches, unless it is a duplicate: then to
     * those who refused it.
     *
     * @param mayWait whether the calling thread may wait for subscribers
     * @param keeping learns who keeps it
     * @return how many subscriptions and remote links it was handed to
     */
    int publish(
            ClientContext context,
            UnifiedMessage message,
            boolean mayWait,
            StorageOutcomes keeping) {
        int matched;
        List<BlockedOffers.Offer> debts = List.of();
        hub.sequencer.lock();
        StorageOutcomes before = hub.keeping();
        hub.keeping(keeping);
        try {
            boolean exact = message.guarantee() == Guarantee.EXACTLY_ONCE;
            DeduplicationWindow.First first = exact ? deduplication.find(message.id()) : null;
            if (first == null) {
                matched = sequence(message, message.timestamp(), mayBlock(context, mayWait), false);
                if (exact) {
                    deduplication.add(message.id(), matched, keeping);
                }
            } else {
                matched = first.matched;
                keeping.repeat(first.keeping, subscriber -> subscriber.accept(message));
                first.keeping = keeping;
            }
            debts = hub.sequencer.isOutermost() ? hub.owed.take() : debts;
        } finally {
            hub.keeping(before);
            hub.sequencer.unlock();
        }
        debts.forEach(BlockedOffers.Offer::complete);
        return matched;
    }

    /**
     * The durable names that are to take a message which is about to be published: those that
     * match, or if it is a duplicate, those that refused it.
     */
    List<Subscriber> recipients(UnifiedMessage message) {
        List<Subscriber> all = new ArrayList<>();
        hub.sequencer.exclusively(
                () -> {
                    relief.admit(message);
                    boolean exact = message.guarantee() == Guarantee.EXACTLY_ONCE;
                    DeduplicationWindow.First first =
                            exact ? deduplication.find(message.id()) : null;
                    if (first != null) {
                        all.addAll(first.keeping.refusing());
                        return;
                    }
                    for (Target target : hub.router.route(message).targets()) {
                        if (target.interest() instanceof Subscriber one && one.wants(message)) {
                            all.add(one);
                        }
                    }
                });
        return all;
    }

    private static long deadline(Publication publication, long now) {
        Optional<Duration> life = publication.timeToLive();
        return life.isEmpty() || life.get().isZero()
                ? UnifiedMessage.NO_DEADLINE
                : Deadlines.after(now, life.get());
    }

    /* What has no meaning is refused, so that nobody relies on it. */
    private static void check(Publication publication) {
        int acks = publication.requiredAcks();
        if (acks < 1 || acks > 1 && publication.guarantee() != Guarantee.QUORUM) {
            throw MpregRequestException.field(
                    "requiredAcks",
                    acks < 1
                            ? "it must be at least 1, was " + acks
                            : "only the guarantee QUORUM has a number of acknowledgements");
        }
        Optional<Duration> life = publication.timeToLive();
        if (life.isPresent() && !life.get().isZero() && Deadlines.millis(life.get()) < 1) {
            throw MpregRequestException.field(
                    "ttlMs", "it must be at least 1 ms, or 0 for no end, was " + life.get());
        }
    }

    /* In the turn of the message. */
    private int sequence(UnifiedMessage message, long now, boolean patient, boolean fresh) {
        relief.before(message);
        hub.events.published.add(1);
        publications.add(message, now, fresh);
        if (!backlog.isOff()) {
            backlog.add(message, now);
        }
        // Nobody waits within somebody else's turn.
        boolean before = hub.owed.mayBlock(patient && hub.sequencer.isOutermost());
        try {
            return dispatch(message);
        } finally {
            hub.owed.mayBlock(before);
        }
    }

    private int dispatch(UnifiedMessage message) {
        int matched = 0;
        List<Target> targets = hub.router.dispatch(message).targets();
        for (int i = 0; i < targets.size(); i++) {
            matched += counts(targets.get(i), message) ? 1 : 0;
        }
        return matched;
    }

    private boolean counts(Target target, UnifiedMessage message) {
        Interest interest = target.interest();
        if (interest instanceof Subscriber subscriber) {
            return subscriber.wants(message);
        }
        if (interest instanceof SubscriberGroup group) {
            return group.wants(message);
        }
        return interest.kind() == InterestKind.SUBSCRIPTION
                || !target.node().equals(hub.node.node());
    }
}
