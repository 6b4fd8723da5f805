package io.mpreg.engine.pubsub.persistent;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.queue.Durability;
import io.mpreg.engine.pubsub.deliver.ExchangeContext;
import io.mpreg.engine.pubsub.deliver.SubscriptionHandle;
import io.mpreg.engine.pubsub.deliver.Subscriptions;
import io.mpreg.engine.pubsub.spi.LocalSubscription;
import io.mpreg.engine.pubsub.spi.PubSubSettings;
import io.mpreg.engine.pubsub.spi.SubscriptionTerms;
import io.mpreg.engine.queue.spi.ConsumerSharing;
import io.mpreg.engine.queue.spi.QueueSubscription;
import io.mpreg.engine.queue.spi.SubscriptionLimits;
import io.mpreg.engine.queue.spi.client.SubscriptionQueues;
import io.mpreg.engine.time.Scheduler;
import io.mpreg.engine.topic.TopicPattern;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Finds or creates the queue of a subscriber, and attaches to it.
 *
 * <p><b>Threads.</b> Thread-safe. Its methods block.
 */
final class NameAttachments {

    /** Another subscriber, or the expiry, may get in between the choice and the attachment. */
    private static final int ATTEMPTS = 4;

    private static final int INTERNAL_FACTOR = 10;

    private static final Duration RESEAT_PAUSE = Duration.ofSeconds(1);

    private final ExchangeContext shared;
    private final Subscriptions subscriptions;
    private final SubscriptionQueues queues;
    private final NameDirectory directory;
    private final Scheduler workers;

    /** A feed, and whether its queue was created for it. */
    record Seated(NameFeed feed, boolean created) {}

    NameAttachments(
            ExchangeContext shared,
            Subscriptions subscriptions,
            SubscriptionQueues queues,
            NameDirectory directory) {
        this.shared = shared;
        this.subscriptions = subscriptions;
        this.queues = queues;
        this.directory = directory;
        this.workers = new Scheduler(shared.platform.workers(), shared.platform, shared::isClosed);
    }

    /** Returns the limits that this node's configuration gives a name. */
    static SubscriptionLimits limits(PubSubSettings settings) {
        return new SubscriptionLimits(
                settings.durableMessages(),
                settings.durableBytes(),
                settings.buffer(),
                settings.bufferBytes(),
                settings.durability() == Durability.DISK ? Durability.DISK : Durability.OS,
                settings.dedupeWindow());
    }

    /** Returns the limits of a name of the node itself, which collects for many waits. */
    static SubscriptionLimits internalLimits(PubSubSettings settings) {
        SubscriptionLimits usual = limits(settings);
        return new SubscriptionLimits(
                (int) Math.min(Integer.MAX_VALUE, (long) INTERNAL_FACTOR * usual.messages()),
                Math.max(usual.bytes(), INTERNAL_FACTOR * usual.bytes()),
                usual.buffer(),
                usual.bufferBytes(),
                usual.durability(),
                usual.dedupeWindow());
    }

    /** Returns the definition by which a queue collects for some terms. */
    QueueSubscription definition(PersistentName name, SubscriptionTerms terms, boolean inProcess) {
        return new QueueSubscription(
                name.owner(),
                name.name(),
                terms.patterns().patterns().stream().map(TopicPattern::value).toList(),
                terms.filter().headers(),
                terms.filter().selector().text(),
                terms.onSlow(),
                Optional.ofNullable(terms.coalesceBy()),
                inProcess ? shared.node.node() : "",
                limits(shared.settings));
    }

    /** Makes a queue collect for a subscriber. The limits are those of the queue's node. */
    void define(String queue, SubscribeRequest request) {
        QueueSubscription wanted =
                definition(
                        request.name(),
                        request.terms(),
                        request.tenancy() == ConsumerSharing.IN_PROCESS);
        queues.change(queue, present -> wanted.with(present.limits()));
    }

    /**
     * Attaches a subscriber, whose queue then collects for it.
     *
     * @param before the subscription that it replaces; null for none
     */
    Seated take(SubscribeRequest request, @Nullable LocalSubscription before) {
        queues.awaitDefinition(request.name().queue());
        // What this node has published meets the limits of a name without a subscriber.
        directory.of(request.name()).forEach(receiver -> receiver.line.flush());
        String queue = directory.choose(request.name(), request.tenancy());
        for (int attempt = 1; ; attempt++) {
            boolean created = directory.find(queue).isEmpty() && create(queue, request, before);
            try {
                return attach(queue, request, before, created);
            } catch (MpregException e) {
                boolean occupied =
                        e.code() == ErrorCode.CONFLICT
                                && request.tenancy() == ConsumerSharing.IN_PROCESS;
                if (attempt == ATTEMPTS || !(occupied || e.code() == ErrorCode.NOT_FOUND)) {
                    throw e;
                }
                queue =
                        occupied
                                ? directory.further(request.name())
                                : directory.choose(request.name(), request.tenancy());
            }
        }
    }

    /**
     * Gives an absent subscriber its queue. One that another subscriber may be using stays as it
     * is.
     */
    void reserve(SubscribeRequest request) {
        PersistentName name = request.name();
        queues.awaitDefinition(name.queue());
        if (directory.of(name).isEmpty()) {
            create(name.queue(), request, null);
        } else if (request.tenancy() == ConsumerSharing.IN_PROCESS) {
            Optional<String> own =
                    directory.ofThisNode(name).map(NameReceiver::queue).or(() -> adopt(request));
            if (own.isEmpty()) {
                create(directory.further(name), request, null);
            } else if (directory.feeds(own.get()).isEmpty()) {
                define(own.get(), request);
            }
        }
    }

    /**
     * Marks a queue of no instance as this node's. Its subscriber would take that queue too, but
     * not beside one of its own.
     */
    private Optional<String> adopt(SubscribeRequest request) {
        return directory.of(request.name()).stream()
                .filter(one -> one.definition().node().isEmpty())
                .filter(one -> NameDirectory.coverAlike(one.terms(), request.terms()))
                .map(NameReceiver::queue)
                .findFirst()
                .filter(this::markIfFree);
    }

    private boolean markIfFree(String queue) {
        String node = shared.node.node();
        queues.change(queue, present -> present.node().isEmpty() ? present.onNode(node) : present);
        return queues.find(queue).filter(now -> now.node().equals(node)).isPresent();
    }

    private boolean create(
            String queue, SubscribeRequest request, @Nullable LocalSubscription before) {
        subscriptions.reserveSlot(before instanceof SubscriptionHandle ordinary ? ordinary : null);
        try {
            return queues.create(
                    queue,
                    definition(
                            request.name(),
                            request.terms(),
                            request.tenancy() == ConsumerSharing.IN_PROCESS),
                    1);
        } finally {
            subscriptions.releaseSlot();
        }
    }

    /* A refused change must end no subscriber, but a queue that may be another instance's must not change. */
    private Seated attach(
            String queue,
            SubscribeRequest request,
            @Nullable LocalSubscription before,
            boolean created) {
        Seated seated;
        try {
            checkConnected(request);
            if (request.tenancy() != ConsumerSharing.IN_PROCESS
                    || !directory.feeds(queue).isEmpty()) {
                define(queue, request);
            }
            seated = new Seated(displace(queue, request, before), created);
        } catch (RuntimeException e) {
            if (created) {
                removeUnused(queue, 0);
            }
            throw e;
        }
        try {
            define(queue, request);
        } catch (RuntimeException e) {
            abandon(seated);
            throw e;
        }
        return seated;
    }

    /**
     * Ends the feed of a subscription that has failed, and removes the queue that it has created.
     */
    void abandon(Seated seated) {
        seated.feed.end(null);
        if (seated.created) {
            removeUnused(seated.feed.queue(), 1);
        }
    }

    /* Another subscriber, such as the same client after a reconnection, may rely on the queue by now. */
    private void removeUnused(String queue, int ownConsumers) {
        try {
            if (!queues.isCurrent() && !queues.isProvisional(queue)) {
                NameErrors.warnOfLeftover(queue, "this node is not current");
            } else if (queues.isUnused(queue, ownConsumers)) {
                queues.delete(queue);
            }
        } catch (RuntimeException e) {
            NameErrors.warnOfLeftover(queue, String.valueOf(e.getMessage()));
        }
    }

    /**
     * Attaches to a queue as it is. Listeners on this node finish their calls first, so that none
     * is repeated.
     *
     * @param before the subscription that it replaces, which learns nothing yet; null for none
     */
    private NameFeed displace(
            String queue, SubscribeRequest request, @Nullable LocalSubscription before) {
        checkConnected(request);
        vacate(queue, before);
        for (NameFeed present : directory.feeds(queue)) {
            if (present.tenancy != ConsumerSharing.SHARED
                    || request.tenancy() != ConsumerSharing.SHARED) {
                present.end(NameErrors.taken(request.name()));
            }
        }
        return new NameFeed(shared, queues, directory, queue, request, this::reseatLater);
    }

    /** Displaces the subscribers of a queue; returns false if it is gone, or another instance's. */
    boolean clear(String queue, SubscribeRequest request, @Nullable LocalSubscription before) {
        try {
            displace(queue, request, before).release();
            return true;
        } catch (MpregException e) {
            if (e.code() == ErrorCode.NOT_FOUND || e.code() == ErrorCode.CONFLICT) {
                return false;
            }
            throw e;
        }
    }

    /** Takes a queue from the subscription that is being replaced, if that is attached to it. */
    static void vacate(String queue, @Nullable LocalSubscription before) {
        if (before instanceof NameHandle own && !own.isOver() && own.feed.queue().equals(queue)) {
            own.feed.vacate();
        }
    }

    /* A client that has reconnected while its request waited must not be displaced by that request. */
    private static void checkConnected(SubscribeRequest request) {
        if (request.listener().isDisconnected()) {
            throw MpregException.of(ErrorCode.UNAVAILABLE, "the subscriber's connection has ended");
        }
    }

    private void reseatLater(NameFeed feed) {
        workers.execute(() -> reseat(feed));
    }

    /** Gives a further queue to an instance whose queue another one has taken during a cut. */
    private void reseat(NameFeed feed) {
        if (feed.listener() == null) {
            return;
        }
        String queue =
                directory.of(feed.name).stream()
                        .filter(one -> one.definition().node().equals(shared.node.node()))
                        .map(NameReceiver::queue)
                        .filter(own -> !own.equals(feed.queue()))
                        .findFirst()
                        .orElseGet(() -> directory.further(feed.name));
        try {
            queues.create(queue, definition(feed.name, feed.terms(), true), 1);
            feed.moveTo(queue);
        } catch (MpregException e) {
            if (e.code() == ErrorCode.UNAVAILABLE && !shared.isClosed()) {
                workers.after(RESEAT_PAUSE, () -> reseat(feed));
            } else {
                feed.end(e);
            }
        } catch (RuntimeException e) {
            NameErrors.warnOfFailure(feed.name, e);
            feed.end(e);
        }
    }
}
