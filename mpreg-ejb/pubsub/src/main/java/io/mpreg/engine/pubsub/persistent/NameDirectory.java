package io.mpreg.engine.pubsub.persistent;

import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.pubsub.deliver.ExchangeContext;
import io.mpreg.engine.pubsub.deliver.ListenerAdapter;
import io.mpreg.engine.pubsub.deliver.Subscriptions;
import io.mpreg.engine.pubsub.spi.SubscriptionTerms;
import io.mpreg.engine.queue.spi.ConsumerSharing;
import io.mpreg.engine.queue.spi.DroppedMessage;
import io.mpreg.engine.queue.spi.QueueSubscription;
import io.mpreg.engine.queue.spi.client.SubscriptionQueues;
import io.mpreg.engine.time.Scheduler;
import io.mpreg.engine.time.Timers;
import io.mpreg.engine.topic.TopicPattern;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The persistent names that this node knows: their queues, each with a receiver in the router, and
 * the feeds of this node's subscribers. A name has several queues if an application listens under
 * it in the JVMs of several nodes.
 *
 * <p><b>Threads.</b> Thread-safe. Lookups take no lock.
 */
final class NameDirectory implements SubscriptionQueues.Watcher {

    /** Longer than a subscriber needs from its change of a definition to its attachment. */
    private static final Duration TAKEOVER_TIME = Duration.ofSeconds(30);

    final InternalFormat internal;

    private final ExchangeContext shared;
    private final Subscriptions subscriptions;
    private final SubscriptionQueues queues;
    private final Scheduler workers;

    // Changed under the lock of this.
    private final Map<String, NameReceiver> byQueue = new ConcurrentHashMap<>();
    private final Map<PersistentName, List<NameReceiver>> byName = new ConcurrentHashMap<>();
    private final Map<PersistentName, List<NameReceiver>> byBaseName = new ConcurrentHashMap<>();
    private final Set<String> served = ConcurrentHashMap.newKeySet();
    private final Map<String, Timers.Timer> checks = new HashMap<>();

    private final Map<String, List<NameFeed>> feeds = new ConcurrentHashMap<>();

    NameDirectory(
            ExchangeContext shared,
            Subscriptions subscriptions,
            SubscriptionQueues queues,
            InternalFormat internal) {
        this.internal = internal;
        this.shared = shared;
        this.subscriptions = subscriptions;
        this.queues = queues;
        this.workers = new Scheduler(shared.platform.workers(), shared.platform, shared::isClosed);
    }

    @Override
    public synchronized void changed(String queue) {
        QueueSubscription now = queues.find(queue).orElse(null);
        NameReceiver known = byQueue.get(queue);
        if (now == null && known != null) {
            remove(known);
        } else if (now != null && known == null) {
            add(new NameReceiver(shared, queues, this, queue, now));
        } else if (now != null && known != null && !now.equals(known.definition())) {
            redefine(known, now);
        }
        if (now != null && queues.isServed(queue)) {
            served.add(queue);
        } else {
            served.remove(queue);
        }
    }

    private void add(NameReceiver receiver) {
        subscriptions.forceSlot();
        byQueue.put(receiver.queue(), receiver);
        byBaseName.merge(
                receiver.name.withoutVersion(),
                List.of(receiver),
                (some, one) -> Stream.concat(some.stream(), one.stream()).toList());
        byName.put(
                receiver.name,
                Stream.concat(of(receiver.name).stream(), Stream.of(receiver))
                        .sorted(Comparator.comparing(NameReceiver::queue))
                        .toList());
        patterns(receiver).forEach(pattern -> shared.router.add(pattern, receiver));
    }

    private void redefine(NameReceiver receiver, QueueSubscription now) {
        Set<TopicPattern> before = patterns(receiver);
        receiver.define(now);
        Set<TopicPattern> after = patterns(receiver);
        after.forEach(pattern -> shared.router.add(pattern, receiver));
        before.stream()
                .filter(pattern -> !after.contains(pattern))
                .forEach(pattern -> shared.router.remove(pattern, receiver));
        checkLater(receiver);
        feeds(receiver.queue()).forEach(this::reviewLater);
    }

    /**
     * Returns whether a feed shares its name with one that has made the queue collect for other
     * terms.
     */
    boolean isOutdated(NameFeed feed, SubscriptionTerms terms) {
        return feed.tenancy == ConsumerSharing.SHARED
                && find(feed.queue())
                        .filter(queue -> !coverAlike(queue.terms(), terms))
                        .isPresent();
    }

    static boolean coverAlike(SubscriptionTerms one, SubscriptionTerms other) {
        return one.patterns().patterns().equals(other.patterns().patterns())
                && one.filter().equals(other.filter());
    }

    /** Ends a sharer if it is outdated, and lets it go on otherwise. */
    void reviewLater(NameFeed feed) {
        if (feed.tenancy == ConsumerSharing.SHARED) {
            workers.execute(feed::review);
        }
    }

    private synchronized void checkLater(NameReceiver receiver) {
        cancelCheck(receiver);
        QueueSubscription now = receiver.definition();
        if (!feeds(receiver.queue()).isEmpty()) {
            checks.put(receiver.queue(), workers.after(TAKEOVER_TIME, () -> check(receiver, now)));
        }
    }

    private void cancelCheck(NameReceiver receiver) {
        Optional.ofNullable(checks.remove(receiver.queue())).ifPresent(Timers.Timer::cancel);
    }

    /* The subscriber that has changed a name displaces nobody if it fails, or leaves during a cut. */
    private void check(NameReceiver receiver, QueueSubscription changed) {
        for (NameFeed feed : feeds(receiver.queue())) {
            if (feed.tenancy == ConsumerSharing.SHARED || !changed.equals(receiver.definition())) {
                continue;
            }
            if (!includes(receiver.terms(), feed.terms())) {
                feed.end(NameErrors.taken(feed.name));
            } else if (feed.tenancy == ConsumerSharing.IN_PROCESS) {
                reclaim(receiver.queue(), changed);
            }
        }
    }

    private static boolean includes(SubscriptionTerms collected, SubscriptionTerms wanted) {
        return collected.patterns().patterns().containsAll(wanted.patterns().patterns())
                && collected.filter().includes(wanted.filter());
    }

    /**
     * Marks a queue as that of this node's instance, which finds it by that mark after a restart.
     */
    private void reclaim(String queue, QueueSubscription checked) {
        try {
            queues.change(
                    queue,
                    present ->
                            present.equals(checked) ? present.onNode(shared.node.node()) : present);
        } catch (RuntimeException e) {
            find(queue).ifPresent(this::checkLater);
        }
    }

    private void remove(NameReceiver receiver) {
        cancelCheck(receiver);
        patterns(receiver).forEach(pattern -> shared.router.remove(pattern, receiver));
        byName.computeIfPresent(receiver.name, (same, all) -> without(all, receiver));
        byBaseName.computeIfPresent(
                receiver.name.withoutVersion(), (same, all) -> without(all, receiver));
        byQueue.remove(receiver.queue());
        subscriptions.releaseSlot();
    }

    private static Set<TopicPattern> patterns(NameReceiver receiver) {
        return receiver.terms().patterns().patterns();
    }

    private static <T> @Nullable List<T> without(List<T> all, T gone) {
        List<T> rest = all.stream().filter(one -> !one.equals(gone)).toList();
        return rest.isEmpty() ? null : rest;
    }

    @Override
    public void dropped(String queue, DroppedMessage message) {
        find(queue).ifPresent(receiver -> receiver.dropped(message));
    }

    Optional<NameReceiver> find(String queue) {
        return Optional.ofNullable(byQueue.get(queue));
    }

    /** Returns the queues of a name, sorted; its first queue, if there is one, leads. */
    List<NameReceiver> of(PersistentName name) {
        return byName.getOrDefault(name, List.of());
    }

    /** Returns the queues of a caller's name, with those of the versions that it succeeds. */
    List<NameReceiver> of(Caller caller, String durable) {
        return (caller.baseName().isPresent() ? byBaseName : byName)
                .getOrDefault(new PersistentName(caller.owner(), durable), List.of());
    }

    Collection<NameReceiver> all() {
        return byQueue.values();
    }

    /** Returns the queues that this node owns or leads. */
    Stream<NameReceiver> served() {
        return served.stream().flatMap(queue -> find(queue).stream());
    }

    /**
     * Returns whether a queue misses what it has no room for, instead of refusing it. That holds
     * for an orphan, and for an instance whose node is away and may never return, as long as
     * another queue refuses.
     */
    boolean mayMiss(NameReceiver receiver) {
        if (queues.standing().isOrphan(receiver.queue())) {
            return true;
        }
        if (!isInstanceAway(receiver)) {
            return false;
        }
        List<NameReceiver> all = of(receiver.name);
        return all.indexOf(receiver) != 0 || !all.stream().allMatch(this::isInstanceAway);
    }

    /** Counts a message that a queue has missed by {@link #mayMiss}, for its next subscriber. */
    void missed(NameReceiver receiver) {
        queues.standing().missed(receiver.queue());
    }

    boolean isInstanceAway(NameReceiver receiver) {
        String node = receiver.definition().node();
        return of(receiver.name).size() > 1 && !node.isEmpty() && !queues.isPresent(node);
    }

    /** Returns the queue that a subscriber on this node tries first; it may have to be created. */
    String choose(PersistentName name, ConsumerSharing tenancy) {
        List<NameReceiver> all = of(name);
        if (tenancy != ConsumerSharing.IN_PROCESS || all.size() < 2) {
            return all.isEmpty() ? name.queue() : all.get(0).queue();
        }
        return ofThisNode(name)
                .or(() -> all.stream().filter(this::isInstanceAway).findFirst())
                .or(() -> all.stream().filter(one -> one.definition().node().isEmpty()).findFirst())
                .map(NameReceiver::queue)
                .orElseGet(() -> further(name));
    }

    /** Returns the queue of the instance that has listened in this node's JVM. */
    Optional<NameReceiver> ofThisNode(PersistentName name) {
        return of(name).stream()
                .filter(one -> one.definition().node().equals(shared.node.node()))
                .findFirst();
    }

    /** Returns a free name for a further queue. */
    String further(PersistentName name) {
        return IntStream.iterate(1, attempt -> attempt + 1)
                .mapToObj(attempt -> name.queue(shared.node.node(), attempt))
                .filter(queue -> !byQueue.containsKey(queue))
                .findFirst()
                .orElseThrow();
    }

    void add(NameFeed feed) {
        feeds.merge(
                feed.queue(),
                List.of(feed),
                (some, one) -> Stream.concat(some.stream(), one.stream()).toList());
    }

    void remove(NameFeed feed) {
        feeds.computeIfPresent(feed.queue(), (same, all) -> without(all, feed));
    }

    /** Returns this node's feeds from a queue, the oldest first. */
    List<NameFeed> feeds(String queue) {
        return feeds.getOrDefault(queue, List.of());
    }

    List<NameFeed> feeds() {
        return feeds.values().stream().flatMap(List::stream).toList();
    }

    Optional<ListenerAdapter> listener(String queue) {
        return feeds(queue).stream().map(NameFeed::listener).filter(Objects::nonNull).findFirst();
    }
}
