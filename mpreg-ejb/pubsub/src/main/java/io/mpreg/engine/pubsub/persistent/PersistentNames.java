package io.mpreg.engine.pubsub.persistent;

import io.mpreg.api.Ulid;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.concurrent.Futures;
import io.mpreg.engine.alert.ExpiryNotice;
import io.mpreg.engine.cluster.spi.ErrorCodec;
import io.mpreg.engine.declaration.DeclaredTopics;
import io.mpreg.engine.declaration.ReceiverKeys;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.pubsub.deliver.ExchangeContext;
import io.mpreg.engine.pubsub.deliver.Subscriptions;
import io.mpreg.engine.pubsub.event.SubscriptionOwner;
import io.mpreg.engine.pubsub.spi.FunctionQueue;
import io.mpreg.engine.pubsub.spi.LocalSubscription;
import io.mpreg.engine.pubsub.spi.SubscriptionTerms;
import io.mpreg.engine.pubsub.spi.SubscriptionView;
import io.mpreg.engine.pubsub.spi.TopicCollector;
import io.mpreg.engine.queue.spi.ConsumerSharing;
import io.mpreg.engine.queue.spi.QueueSubscription;
import io.mpreg.engine.queue.spi.SubscriptionGauges;
import io.mpreg.engine.queue.spi.client.SubscriptionQueues;
import io.mpreg.engine.queue.spi.client.SubscriptionQueues.WhenFull;
import io.mpreg.engine.route.UnifiedMessage;
import io.mpreg.engine.time.HybridClock;
import io.mpreg.engine.topic.TopicPattern;
import io.mpreg.wire.topic.Rejection;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The subscriptions under persistent names, and the change of a name to and from one in memory.
 *
 * <p><b>Threads.</b> Thread-safe. Subscribing blocks for the store and for other nodes.
 */
public final class PersistentNames implements AutoCloseable {

    private static final int WRITES_AT_ONCE = 256;

    /** The priority of messages from before the queue collected. */
    private static final int PAST = QueueSubscription.LIVE + 1;

    private final ExchangeContext shared;
    private final SubscriptionQueues queues;
    private final NameDirectory directory;
    private final NameAttachments seats;
    private final InternalNames internal;
    private final NameUpkeep upkeep;

    /**
     * Registers the names of the present queues, and follows their changes.
     *
     * @param cluster the clock of the node's cluster; empty if it is alone
     */
    public PersistentNames(
            ExchangeContext shared,
            Subscriptions subscriptions,
            SubscriptionQueues queues,
            Optional<HybridClock> cluster) {
        this.shared = shared;
        this.queues = queues;
        this.directory =
                new NameDirectory(
                        shared,
                        subscriptions,
                        queues,
                        new InternalFormat(
                                shared,
                                () ->
                                        cluster.map(clock -> HybridClock.millis(clock.next()))
                                                .orElseGet(shared.platform.clock()::millis)));
        this.internal = new InternalNames(shared, queues, directory, cluster.isEmpty());
        this.seats = new NameAttachments(shared, subscriptions, queues, directory);
        queues.watch(directory);
        this.upkeep = new NameUpkeep(shared, queues, directory);
        upkeep.round();
    }

    /** Returns the queues of functions by their names, whether they exist or not. */
    public Function<String, FunctionQueue> functions(FunctionQueue.Limits limits) {
        upkeep.limitCalls(limits);
        return function ->
                new FunctionName(
                        shared,
                        queues,
                        new PersistentName(QueueSubscription.FUNCTION, function),
                        limits);
    }

    /**
     * Subscribes under a persistent name, which is created if necessary.
     *
     * @param before the subscription to replace unless the request is refused; null for none
     */
    public LocalSubscription subscribe(
            SubscribeRequest request, @Nullable LocalSubscription before, MessagesInMemory memory) {
        return replacing(before, () -> open(request, before, memory));
    }

    /** Makes a name collect for a subscriber that may come later. It displaces nobody. */
    public void declare(SubscribeRequest request) {
        seats.reserve(request);
    }

    /* A client takes a refusal to mean that its former subscription goes on, unless that fails too. */
    private static <T> T replacing(@Nullable LocalSubscription before, Supplier<T> step) {
        try {
            return step.get();
        } catch (RuntimeException e) {
            if (before instanceof NameHandle handle && handle.isOver()) {
                handle.listener.end(ErrorCodec.typed(e));
            }
            throw e;
        }
    }

    private LocalSubscription open(
            SubscribeRequest request, @Nullable LocalSubscription before, MessagesInMemory memory) {
        admit(request);
        boolean redefined =
                directory.of(request.name()).stream()
                        .anyMatch(one -> !NameDirectory.coverAlike(one.terms(), request.terms()));
        if (request.tenancy() == ConsumerSharing.SHARED) {
            collectFromInstances(request);
        }
        NameAttachments.Seated seated =
                kept(request, before).orElseGet(() -> seats.take(request, before));
        NameFeed feed = seated.feed();
        boolean removable = seated.created();
        try {
            MessagesInMemory.Collected past = memory.collect(seated.created());
            store(feed.queue(), request, past.messages());
            if (!removable) {
                past.discard().run();
            }
            NameStart start = start(seated, past.messages());
            long replayed =
                    redefined && start.depth() > 0
                            ? covered(feed.queue(), request.terms())
                            : start.replays();
            if (removable) {
                // From here on the new queue may have the only copy of a message.
                removable = false;
                past.discard().run();
            }
            dropOwnQueueIfShared(feed, before);
            if (before != null) {
                before.unsubscribe();
            }
            if (seated.created()) {
                shared.events.controlEvents.created(
                        request.listener().id(), request.terms(), request.caller().principal());
            }
            boolean missed = hasMissed(feed, request, start) && !seated.created();
            boolean expired = hasExpired(seated);
            return new NameHandle(
                    feed,
                    request,
                    replayed + feed.open(start),
                    past.truncated() || missed || expired);
        } catch (RuntimeException e) {
            if (removable) {
                seats.abandon(seated);
            } else {
                feed.end(null);
            }
            throw e;
        }
    }

    /** Refuses a subscriber whose patterns would displace those of an application that is away. */
    private void admit(SubscribeRequest request) {
        DeclaredTopics declared = shared.declared.orElse(null);
        if (declared == null) {
            return;
        }
        PersistentName name = request.name();
        queues.awaitDefinition(name.queue());
        DeclaredTopics.Use use =
                new DeclaredTopics.Use(
                        request.caller(),
                        ReceiverKeys.ofName(request.caller().owner(), name.name()),
                        directory.of(name).stream()
                                .flatMap(one -> one.definition().patterns().stream())
                                .distinct()
                                .toList(),
                        request.terms().patterns().patterns().stream()
                                .map(TopicPattern::value)
                                .toList());
        declared.admit(use, "persistent name '" + name.name() + "'", name.queue());
    }

    private boolean hasExpired(NameAttachments.Seated seated) {
        return NameUpkeep.hasExpired(queues, seated.feed().queue(), seated.created());
    }

    /* The survivor of two nodes cannot store what the other's instance misses, so a full queue counts too. */
    private boolean hasMissed(NameFeed feed, SubscribeRequest request, NameStart start) {
        return queues.standing().subscribed(feed.queue(), request.listener().yields())
                || (directory.of(feed.name).size() > 1
                        && start.depth() >= shared.settings.durableMessages());
    }

    /* A replacement under the same name keeps the consumer, so nothing is repeated. Only a new consumer gets the messages that the former one could not decode. */
    private Optional<NameAttachments.Seated> kept(
            SubscribeRequest request, @Nullable LocalSubscription before) {
        if (!(before instanceof NameHandle handle)
                || handle.isOver()
                || handle.feed.isSkipping()
                || !handle.feed.name.equals(request.name())
                || handle.feed.tenancy != request.tenancy()) {
            return Optional.empty();
        }
        return handle.feed.replace(
                        handle.listener, request, () -> seats.define(handle.feed.queue(), request))
                ? Optional.of(new NameAttachments.Seated(handle.feed, false))
                : Optional.empty();
    }

    private void store(String queue, SubscribeRequest request, List<UnifiedMessage> past) {
        Ulid copying = shared.ulids.next();
        for (int from = 0; from < past.size(); from += WRITES_AT_ONCE) {
            List<UnifiedMessage> part =
                    past.subList(from, Math.min(past.size(), from + WRITES_AT_ONCE));
            queues.await(
                    Futures.forAll(
                            part,
                            message ->
                                    queues.send(
                                            queue,
                                            entry(message, request.terms(), copying),
                                            WhenFull.REFUSE)));
        }
    }

    private SubscriptionQueues.Entry entry(
            UnifiedMessage message, SubscriptionTerms terms, @Nullable Ulid copying) {
        return QueuedPublication.entry(
                message, shared.node.node(), terms.coalesceBy(), PAST, copying);
    }

    private NameStart start(NameAttachments.Seated seated, List<UnifiedMessage> past) {
        if (seated.created() && past.isEmpty()) {
            return NameStart.EMPTY;
        }
        NameFeed feed = seated.feed();
        directory.find(feed.queue()).ifPresent(receiver -> receiver.line.flush());
        long depth = queues.depth(feed.queue());
        // A subscriber in reserve gets its first message much later.
        long until =
                feed.tenancy == ConsumerSharing.SHARED
                        ? shared.platform.clock().millis()
                        : Long.MAX_VALUE;
        return new NameStart(
                depth,
                seated.created() ? past.size() : depth,
                until,
                past.stream().map(UnifiedMessage::id).collect(Collectors.toUnmodifiableSet()));
    }

    private long covered(String queue, SubscriptionTerms terms) {
        AtomicLong count = new AtomicLong();
        queues.browse(
                queue,
                waiting ->
                        count.addAndGet(
                                terms.covers(QueuedPublication.message(shared, waiting)) ? 1 : 0));
        return count.get();
    }

    /* The first queue becomes the shared one, and may have missed messages while its node was away. */
    private void collectFromInstances(SubscribeRequest request) {
        queues.awaitDefinition(request.name().queue());
        List<NameReceiver> all = directory.of(request.name());
        if (all.size() < 2 || all.get(0).definition().node().isEmpty()) {
            return;
        }
        Set<Ulid> known = new HashSet<>();
        queues.browse(all.get(0).queue(), waiting -> known.add(waiting.messageId()));
        for (NameReceiver other : all.subList(1, all.size())) {
            List<UnifiedMessage> missing = new ArrayList<>();
            queues.browse(
                    other.queue(),
                    waiting -> {
                        if (known.add(waiting.messageId())) {
                            missing.add(QueuedPublication.message(shared, waiting));
                        }
                    });
            store(all.get(0).queue(), request, missing);
        }
    }

    /* The shared queue has got these messages when the sharing began, or has collected them itself. */
    private void dropOwnQueueIfShared(NameFeed feed, @Nullable LocalSubscription before) {
        if (feed.tenancy == ConsumerSharing.SHARED) {
            directory
                    .ofThisNode(feed.name)
                    .map(NameReceiver::queue)
                    .filter(own -> !own.equals(feed.queue()))
                    .ifPresent(
                            own -> {
                                NameAttachments.vacate(own, before);
                                queues.delete(own);
                            });
        }
    }

    /**
     * Takes a name from its subscriber, if it is persistent, for one that keeps it in memory.
     *
     * @param before the subscription that the caller is about to replace; null for none
     * @return the step that passes its messages to a sink and deletes it; empty if there is no such
     *     name
     */
    public Optional<Consumer<Consumer<List<UnifiedMessage>>>> release(
            SubscribeRequest request, @Nullable LocalSubscription before) {
        String queue = directory.choose(request.name(), request.tenancy());
        NameReceiver receiver = directory.find(queue).orElse(null);
        if (receiver == null) {
            return Optional.empty();
        }
        admit(request);
        if (!replacing(before, () -> seats.clear(queue, request, before))) {
            return Optional.empty();
        }
        return Optional.of(
                sink -> {
                    receiver.line.flush();
                    List<UnifiedMessage> all = new ArrayList<>();
                    queues.browse(
                            queue, waiting -> all.add(QueuedPublication.message(shared, waiting)));
                    sink.accept(all);
                    queues.delete(queue);
                });
    }

    /**
     * Creates a name with the messages that an earlier release has stored for it. In a cluster it
     * is merged with the parts of other nodes.
     *
     * @param scoped the name with its owner
     */
    public void restore(String scoped, SubscriptionSpec spec, Iterator<UnifiedMessage> messages) {
        String plain = spec.durable().orElseThrow();
        PersistentName name =
                new PersistentName(
                        scoped.substring(0, scoped.length() - plain.length() - 1), plain);
        SubscriptionTerms terms = SubscriptionTerms.stored(spec);

        Iterator<SubscriptionQueues.Entry> entries =
                new Iterator<>() {
                    @Override
                    public boolean hasNext() {
                        return messages.hasNext();
                    }

                    @Override
                    public SubscriptionQueues.Entry next() {
                        return entry(messages.next(), terms, null);
                    }
                };
        queues.restore(name.queue(), seats.definition(name, terms, false), entries);
    }

    /**
     * Ends the messages of a caller's name up to a mark, without blocking. Unknown ones have no
     * effect.
     */
    public void acknowledge(Caller caller, String durable, long mark) {
        for (NameReceiver receiver : directory.of(caller, durable)) {
            directory.feeds(receiver.queue()).forEach(feed -> feed.acknowledge(mark));
        }
    }

    /** Rejects the message with a mark, and returns the last mark that is void now; 0 for none. */
    public long reject(Caller caller, String durable, long mark, Rejection rejection) {
        String queue = null;
        for (NameFeed feed : feeds(caller, durable)) {
            if (feed.reject(mark, rejection)) {
                queue = feed.queue();
            }
        }
        // A move or a takeover may have voided the mark and its successors, which no feed knows any
        // more. So every mark that is given by now is void, up to the first that a feed still has.
        // The feeds are listed after the count is read, because a new one may give marks meanwhile.
        long last = shared.marks.get();
        for (NameFeed feed : queue == null ? feeds(caller, durable) : directory.feeds(queue)) {
            last = Math.min(last, feed.validMarkAfter(mark) - 1);
        }
        return last > mark ? last : 0;
    }

    private List<NameFeed> feeds(Caller caller, String durable) {
        return directory.of(caller, durable).stream()
                .flatMap(receiver -> directory.feeds(receiver.queue()).stream())
                .toList();
    }

    /** Keeps the message with a mark for a subscriber that can decode it. */
    public void unreadable(Caller caller, String durable, long mark, String error) {
        for (NameReceiver receiver : directory.of(caller, durable)) {
            directory.feeds(receiver.queue()).forEach(feed -> feed.unreadable(mark, error));
        }
    }

    /** Returns whether a caller's name is known to this node alone. */
    public boolean isProvisional(Caller caller, String durable) {
        return directory.of(caller, durable).stream()
                .map(NameReceiver::queue)
                .anyMatch(queues::isProvisional);
    }

    /** Returns the choice among the names of an application's versions. */
    public NameSuccession succession() {
        return new NameSuccession(queues, directory);
    }

    /** Returns the names and functions that are about to be deleted. */
    public List<ExpiryNotice> expiring() {
        return upkeep.expiring();
    }

    /** Returns the subject of the alerts about an owner's names. */
    public static String subject(String owner) {
        return PersistentName.prefix(owner);
    }

    /** Returns the names as fan-outs and commits use them. */
    public NameCopies copies() {
        return new NameCopies(shared, queues, directory);
    }

    /** Returns the names of the node itself. */
    public TopicCollector.Source collectors() {
        return internal;
    }

    /** Returns the number of names whose queues this node serves. */
    public int size() {
        return (int) servedNames().count();
    }

    private Stream<NameReceiver> servedNames() {
        return directory.served().filter(one -> !one.definition().ofFunction());
    }

    /** Describes the subscribers on this node, and the names without one whose queues it serves. */
    public Stream<SubscriptionView> views() {
        Stream<SubscriptionView> attached =
                directory.feeds().stream()
                        .flatMap(
                                feed ->
                                        Stream.ofNullable(feed.listener())
                                                .map(
                                                        to ->
                                                                view(
                                                                        feed.queue(),
                                                                        to.id(),
                                                                        feed.terms(),
                                                                        Optional.of(to.owner()),
                                                                        feed.held())));
        Stream<SubscriptionView> away =
                servedNames()
                        .filter(
                                one ->
                                        queues.gauges(one.queue())
                                                .filter(gauges -> gauges.idleMillis().isPresent())
                                                .isPresent())
                        .map(
                                one ->
                                        view(
                                                one.queue(),
                                                one.name.name(),
                                                one.terms(),
                                                Optional.empty(),
                                                0));
        return Stream.concat(attached, away);
    }

    /* Only the queue's node knows all that waits. */
    private SubscriptionView view(
            String queue,
            String id,
            SubscriptionTerms terms,
            Optional<SubscriptionOwner> listener,
            int held) {
        SubscriptionGauges gauges =
                queues.gauges(queue)
                        .orElse(new SubscriptionGauges(held, 0, 0, OptionalLong.empty()));
        SubscriptionOwner owner = listener.orElse(SubscriptionOwner.NOBODY);
        return new SubscriptionView(
                id,
                terms,
                listener.isPresent(),
                true,
                owner.client(),
                owner.address(),
                owner.user(),
                (int) gauges.messages(),
                gauges.bytes());
    }

    /** Ends the subscribers, and waits for the messages on their way to the queues. */
    @Override
    public void close() {
        directory.feeds().forEach(feed -> feed.end(null));
        directory.all().forEach(receiver -> receiver.line.awaitSent());
    }
}
