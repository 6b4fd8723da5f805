package io.mpreg.engine.queue;

import io.mpreg.api.MpregException;
import io.mpreg.engine.declaration.DeclaredReceivers;
import io.mpreg.engine.declaration.InheritedNames;
import io.mpreg.engine.declaration.ReceiverKeys;
import io.mpreg.engine.queue.live.LiveQueue;
import io.mpreg.engine.queue.live.QueueContext;
import io.mpreg.engine.queue.spi.QueueSubscription;
import io.mpreg.engine.queue.spi.client.NameStanding;
import io.mpreg.engine.queue.state.GroupAttendance;
import io.mpreg.engine.registry.spi.Registry;
import io.mpreg.engine.time.SerialLoop;
import io.mpreg.engine.topic.QueueKind;
import io.mpreg.wire.text.LogText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Decides which persistent names, consumer groups and functions by topic are orphans. An orphan
 * keeps its messages, and misses those that it has no room for, instead of refusing their senders.
 * Only the owner of a queue knows its consumers, so it decides, by the first row that applies:
 *
 * <pre>
 * the receiver                  is an orphan
 * has a consumer                no; one that comes or stays makes it count as never given up
 * is a superseded version's     yes
 * is declared                   no, and no default time removes it
 * was given up                  yes
 * is a function                 after five minutes without a consumer, in which no node was away
 * is a name that yields         after such a day
 * </pre>
 *
 * <p><b>Threads.</b> Thread-safe. One round runs at a time, on a worker: every few seconds, and
 * after each change of a declaration.
 */
public final class Orphans implements NameStanding {

    private static final System.Logger LOG = System.getLogger(Orphans.class.getName());
    private static final Duration ROUND = Duration.ofSeconds(5);
    private static final long FUNCTION_MS = Duration.ofMinutes(5).toMillis();
    private static final long YIELD_MS = Duration.ofDays(1).toMillis();
    private static final long SWEEP_MS = 30_000;

    /** The time in which the changes of one deployment come together for one round. */
    private static final Duration GATHER = Duration.ofMillis(50);

    /** The time for which the consumers of a stopped instance may outlast its declaration. */
    private static final long LINGER_MS = 30_000;

    /** The orphans of one queue, with the cause and the remedy in words. */
    public record Report(String queue, boolean missing, String text) {}

    private final QueuePlacement placement;
    private final QueueContext shared;
    private final Registry registry;
    private final DeclaredReceivers declared;
    private final OrphanRecords records;
    private final ExpiredNames expired;
    private final InheritedNames inherited;
    private volatile List<Report> reports = List.of();
    private final SerialLoop loop;
    private final SerialLoop.Step afterChange;

    /** The times since which receivers that were given up have had a consumer. */
    private final Map<String, Long> lingering = new HashMap<>();

    // The monotonic times at which a round has last missed a node, and has last swept.
    private long incompleteAt;
    private long sweptAt;

    Orphans(QueuePlacement placement, DeclaredReceivers declared, Registry registry) {
        this.placement = placement;
        this.shared = placement.served().shared();
        this.registry = registry;
        this.declared = declared;
        this.records = new OrphanRecords(registry, shared.ulids);
        this.expired = new ExpiredNames(registry);
        this.inherited = new InheritedNames(registry);
        this.incompleteAt = shared.now();
        this.sweptAt = incompleteAt;
        this.loop = shared.workers.loop();
        this.afterChange = loop.step(() -> attempt(this::decideAll));
    }

    void start() {
        // A queue that is full of an orphan's messages must refuse nobody until the first round.
        shared.watchTakeOvers(this::mark);
        placement.served().all().forEach(this::mark);
        declared.watch(() -> afterChange.wakeAfter(GATHER));
        shared.workers.repeat(ROUND, loop.coalescing(() -> attempt(this::round)));
    }

    private void attempt(Runnable work) {
        try {
            if (!shared.stopping.get()) {
                work.run();
            }
        } catch (MpregException e) {
            LOG.log(System.Logger.Level.DEBUG, "the search for orphans is put off", e);
        }
    }

    /** Returns the orphans of this node's queues that need an operator. */
    public List<Report> reports() {
        return reports;
    }

    private void round() {
        decideAll();
        records.save();
        long now = shared.now();
        if (now - Math.max(sweptAt, incompleteAt) >= SWEEP_MS) {
            sweptAt = now;
            sweep();
        }
    }

    private void decideAll() {
        long now = shared.now();
        boolean seesAll = placement.knowsAll() && placement.areAllPresent();
        if (!seesAll) {
            incompleteAt = now;
        }
        declared.review(now, seesAll);
        lingering.keySet().removeIf(receiver -> !declared.isGivenUp(receiver));
        List<Report> found = new ArrayList<>();
        for (LiveQueue queue : placement.served().all().toList()) {
            if (QueueKind.of(queue.name()).isConsumed()
                    && queue.equals(placement.servedHere(queue.name()))) {
                review(queue, now).ifPresent(found::add);
            }
        }
        reports = found;
    }

    private Optional<Report> review(LiveQueue queue, long now) {
        List<String> orphans = new ArrayList<>();
        long missed = 0;
        List<GroupAttendance> groups = queue.call(state -> state.groups().takeAttendance());
        for (GroupAttendance group : groups) {
            String key = ReceiverKeys.ofGroup(queue.name(), group.name());
            records.addMissed(key, group.missed());
            if (placement.knowsAll()) {
                setOrphan(key, decide(queue, group, records.of(key), now));
            }
            if (!records.of(key).orphan()) {
                // The subscriber of a name takes the number itself.
                if (QueueKind.of(queue.name()) != QueueKind.PERSISTENT_NAME) {
                    takeMissed(queue.name(), group.name());
                }
            } else if (queue.load() > 0 || declared.isGivenUp(receiver(queue, group.name()))) {
                orphans.add(group.name());
                missed += records.missed(key);
            }
        }
        mark(queue);
        return orphans.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new Report(
                                queue.name(),
                                missed > 0,
                                describe(queue, orphans, orphans.size() == groups.size(), missed)));
    }

    /* A further round marks the group, once the registry has the change. */
    private void setOrphan(String key, boolean orphan) {
        if (orphan != records.of(key).orphan()) {
            records.setOrphan(key, orphan)
                    .thenAccept(
                            stored -> {
                                if (stored) {
                                    afterChange.wakeAfter(GATHER);
                                }
                            });
        }
    }

    private boolean decide(
            LiveQueue queue, GroupAttendance group, OrphanRecords.State state, long now) {
        String receiver = receiver(queue, group.name());
        if (group.idleMillis().isEmpty() || (state.orphan() && group.visited())) {
            if (declared.isGivenUp(receiver)
                    && (state.orphan()
                            || now - lingering.computeIfAbsent(receiver, any -> now)
                                    >= LINGER_MS)) {
                declared.adopt(receiver);
            }
            return false;
        }
        if (queue.definition().subscription().filter(this::isSuperseded).isPresent()) {
            return true;
        }
        if (declared.isDeclared(receiver)) {
            return false;
        }
        if (declared.isGivenUp(receiver)) {
            return true;
        }
        boolean function =
                queue.definition().subscription().filter(QueueSubscription::ofFunction).isPresent();
        long idle = Math.min(group.idleMillis().getAsLong(), now - incompleteAt);
        return (function || state.yields())
                && (state.orphan() || idle >= (function ? FUNCTION_MS : YIELD_MS));
    }

    private static String describe(LiveQueue queue, List<String> groups, boolean all, long missed) {
        boolean subscription = queue.definition().subscription().isPresent();
        return (subscription
                        ? "no application declares or reads it"
                        : "no application declares the groups "
                                + groups.stream().map(name -> "'" + LogText.of(name) + "'").toList()
                                + " any more")
                + ", and the number of messages missed for lack of room is "
                + missed
                + ". Deploy the receiver again, or discard its messages with 'mpreg queue "
                + (all ? "rm " : "rm-group ")
                + queue.name()
                + (all ? "'" : " --group=" + LogText.of(groups.get(0)) + "'");
    }

    private void mark(LiveQueue queue) {
        if (!QueueKind.of(queue.name()).isReserved()) {
            queue.run(
                    state ->
                            state.markGroups(
                                    group ->
                                            declared.isDeclared(
                                                    ReceiverKeys.ofGroup(queue.name(), group)),
                                    group ->
                                            records.of(ReceiverKeys.ofGroup(queue.name(), group))
                                                    .orphan()));
        }
    }

    private String receiver(LiveQueue queue, String group) {
        return queue.definition()
                .subscription()
                .map(this::receiver)
                .orElseGet(() -> ReceiverKeys.ofGroup(queue.name(), group));
    }

    private String receiver(QueueSubscription of) {
        return inherited.receiver(of.owner(), of.name());
    }

    private boolean isSuperseded(QueueSubscription name) {
        return inherited.isSuperseded(name.owner(), name.name());
    }

    @Override
    public String inherit(String heir, String name, Supplier<String> choice) {
        return inherited.owner(heir, name, choice);
    }

    /** Removes the records of deleted receivers. */
    private void sweep() {
        List<QueueSubscription> all =
                placement.names().flatMap(queue -> placement.subscription(queue).stream()).toList();
        inherited.retain(
                all.stream()
                        .map(one -> InheritedNames.baseKey(one.owner(), one.name()))
                        .collect(Collectors.toSet()));
        Set<String> names = all.stream().map(this::receiver).collect(Collectors.toSet());
        Predicate<String> isDeleted =
                key ->
                        ReceiverKeys.queueOf(key)
                                .map(queue -> lacksGroup(queue, key))
                                .orElse(!names.contains(key));
        declared.forget(isDeleted);
        records.forget(isDeleted);
        expired.trim();
    }

    private boolean lacksGroup(String queue, String key) {
        LiveQueue own = placement.servedHere(queue);
        return own == null
                ? !placement.exists(queue)
                : own.call(state -> state.groups().stored()).stream()
                        .noneMatch(
                                group ->
                                        ReceiverKeys.ofGroup(queue, group.name().orElse(""))
                                                .equals(key));
    }

    private boolean takeMissed(String queue, String group) {
        String key = ReceiverKeys.ofGroup(queue, group);
        long missed = records.missed(key);
        if (missed > 0) {
            records.addMissed(key, -missed);
            LOG.log(
                    System.Logger.Level.WARNING,
                    "{0}queue ''{1}'' has missed {2} messages, because it was full while its receiver was gone",
                    group.isEmpty() ? "" : "group '" + LogText.of(group) + "' of ",
                    LogText.of(queue),
                    missed);
        }
        return missed > 0;
    }

    @Override
    public boolean isDeclared(QueueSubscription name) {
        return declared.isDeclared(receiver(name)) && !isSuperseded(name);
    }

    @Override
    public boolean isOrphan(String queue) {
        return records.hasAny() && records.of(ReceiverKeys.ofGroup(queue, "")).orphan();
    }

    @Override
    public void missed(String queue) {
        String key = ReceiverKeys.ofGroup(queue, "");
        boolean first = records.missed(key) == 0;
        records.addMissed(key, 1);
        if (first) {
            shared.workers.execute(() -> records.save(key));
        }
    }

    @Override
    public boolean expires(QueueSubscription name) {
        return registry.await(
                expired.add(
                        InheritedNames.baseKey(name.owner(), name.name()),
                        name.node(),
                        shared.platform.clock().millis()));
    }

    @Override
    public boolean takeExpiry(QueueSubscription name, boolean created) {
        return expired.take(
                InheritedNames.baseKey(name.owner(), name.name()), name.node(), created);
    }

    @Override
    public boolean subscribed(String queue, boolean yields) {
        String key = ReceiverKeys.ofGroup(queue, "");
        placement.subscription(queue).map(this::receiver).ifPresent(declared::adopt);
        if (records.of(key).orphan()) {
            // Publishers must stop passing the name over before its misses are read.
            registry.await(records.setOrphan(key, false));
        }
        boolean missed = takeMissed(queue, "");
        records.setYields(key, yields);
        records.save(key);
        return missed;
    }
}
