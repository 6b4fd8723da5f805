package io.mpreg.engine.queue;

import io.mpreg.api.MpregException;
import io.mpreg.engine.alert.ExpiryNotice;
import io.mpreg.engine.declaration.DeclaredReceivers;
import io.mpreg.engine.declaration.InheritedNames;
import io.mpreg.engine.declaration.ReceiverKeys;
import io.mpreg.engine.queue.live.LiveQueue;
import io.mpreg.engine.queue.live.QueueContext;
import io.mpreg.engine.queue.spi.QueueSubscription;
import io.mpreg.engine.queue.spi.client.NameStanding;
import io.mpreg.engine.queue.state.GroupAttendance;
import io.mpreg.engine.registry.spi.Registry;
import io.mpreg.engine.time.Deadlines;
import io.mpreg.engine.time.SerialLoop;
import io.mpreg.engine.topic.QueueKind;
import io.mpreg.wire.text.LogText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides which persistent names, consumer groups and functions by topic are orphans. An orphan
 * keeps its messages, and misses those that it has no room for, instead of refusing their senders.
 * Only the owner of a queue knows its consumers, so it decides, by the first row that applies:
 *
 * <pre>
 * the receiver                      misses messages
 * has a consumer                    no
 * is a superseded version's         yes
 * is declared                       no, and no default time removes it
 * was given up, and read regularly  after five minutes without a consumer, in which no node was away
 * was given up                      yes
 * is a function                     after such five minutes
 * is a name that yields             after such a day
 * </pre>
 *
 * <p>A receiver that was given up keeps its alert until it is declared or deleted. Only one of an
 * edition before 0.6 is also adopted by a regular consumer.
 *
 * <p><b>Threads.</b> Thread-safe. One round runs at a time, on a worker: every few seconds, and
 * after each change of a declaration.
 */
public final class Orphans implements NameStanding {

    private static final System.Logger LOG = System.getLogger(Orphans.class.getName());
    private static final Duration ROUND = Duration.ofSeconds(5);

    /** The time in which the consumer of an undeclared receiver can start again. */
    private static final long RETURN_MS = Duration.ofMinutes(5).toMillis();

    private static final long YIELD_MS = Duration.ofDays(1).toMillis();
    private static final long SWEEP_MS = 30_000;

    /** The time in which the changes of one deployment come together for one round. */
    private static final Duration GATHER = Duration.ofMillis(50);

    /** The orphans of one queue, with the cause and the remedy in words. */
    public record Report(String queue, boolean missing, String text) {}

    private final QueuePlacement placement;
    private final QueueContext shared;
    private final Registry registry;
    private final DeclaredReceivers declared;
    private final OrphanRecords records;
    private final ExpiredNames expired;
    private final ExpiredGroups expiredGroups;
    private final InheritedNames inherited;
    private volatile List<ExpiryNotice> notices = List.of();
    private volatile List<Report> reports = List.of();
    private final SerialLoop loop;
    private final SerialLoop.Step afterChange;

    private final OrphanReaders readers = new OrphanReaders(ROUND.toMillis(), RETURN_MS);

    // The monotonic times at which a round has last missed a node, and has last swept.
    private long incompleteAt;
    private long sweptAt;

    Orphans(QueuePlacement placement, DeclaredReceivers declared, Registry registry) {
        this.placement = placement;
        this.shared = placement.served().shared();
        this.registry = registry;
        this.declared = declared;
        this.records = new OrphanRecords(registry, shared.ulids);
        this.expired = new ExpiredNames(registry, "expired-name");
        this.expiredGroups = new ExpiredGroups(shared, registry);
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
        shared.watchExpiries(
                (queue, group) -> {
                    expiredGroups.add(queue, group);
                    afterChange.wake();
                });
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

    /** Returns the groups of this node's queues that are about to expire. */
    public List<ExpiryNotice> expiring() {
        return notices;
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
        readers.forgetOld(now);
        expiredGroups.save();
        List<ExpiryNotice> expiring = new ArrayList<>();
        List<Report> found = new ArrayList<>();
        for (LiveQueue queue : placement.served().all().toList()) {
            if (QueueKind.of(queue.name()).isConsumed()
                    && queue.equals(placement.servedHere(queue.name()))) {
                review(queue, now, expiring).ifPresent(found::add);
            }
        }
        reports = found;
        notices = expiring;
    }

    private Optional<Report> review(LiveQueue queue, long now, List<ExpiryNotice> expiring) {
        List<String> orphans = new ArrayList<>();
        long missed = 0;
        List<GroupAttendance> groups = queue.call(state -> state.groups().takeAttendance());
        for (GroupAttendance group : groups) {
            String key = ReceiverKeys.ofGroup(queue.name(), group.name());
            records.addMissed(key, group.missed());
            if (placement.knowsAll()) {
                store(key, decide(queue, group, key, now));
            }
            boolean givenUp = declared.isGivenUp(receiver(queue, group.name()));
            OrphanRecords.State state = records.of(key);
            // The subscriber of a name takes the number itself, and a visit leaves it.
            if (!state.orphan()
                    && (!givenUp || state.attended())
                    && QueueKind.of(queue.name()) != QueueKind.PERSISTENT_NAME) {
                takeMissed(queue.name(), group.name());
            }
            if (givenUp || (state.orphan() && queue.load() > 0)) {
                orphans.add(group.name());
                missed += records.missed(key);
            } else if (groups.size() > 1) {
                notice(queue, group).ifPresent(expiring::add);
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

    private Optional<ExpiryNotice> notice(LiveQueue queue, GroupAttendance group) {
        long idle = group.idleMillis().orElse(0);
        long lifetime = Deadlines.millis(shared.settings.groupTime());
        if (!ExpiryNotice.isDue(idle, lifetime)
                || idle > lifetime
                || !queue.call(state -> state.mayExpire(group.name()))) {
            return Optional.empty();
        }
        return Optional.of(
                new ExpiryNotice(
                        queue.name(),
                        "group '" + LogText.of(group.name()) + "'",
                        shared.settings.dropsGroups()
                                ? "start its consumer, or raise mpreg.queue.group-time"
                                : "run " + command("receiver declare", queue, group.name()),
                        lifetime - idle));
    }

    /* A further round marks the group, once the registry has the change. */
    private void store(String key, OrphanRecords.State next) {
        OrphanRecords.State present = records.of(key);
        if (next.orphan() != present.orphan() || next.attended() != present.attended()) {
            records.set(key, next.orphan(), next.attended())
                    .thenAccept(
                            stored -> {
                                if (stored) {
                                    afterChange.wakeAfter(GATHER);
                                }
                            });
        }
    }

    private OrphanRecords.State decide(
            LiveQueue queue, GroupAttendance group, String key, long now) {
        OrphanRecords.State state = records.of(key);
        String receiver = receiver(queue, group.name());
        boolean givenUp = declared.isGivenUp(receiver);
        boolean read = group.idleMillis().isEmpty() || group.visited();
        boolean attended = givenUp && (state.attended() || (read && readers.isRegular(key, now)));
        if (attended) {
            declared.adopt(receiver);
        }
        if (group.idleMillis().isEmpty() || (state.orphan() && read && !givenUp)) {
            return state.with(false, attended);
        }
        if (queue.definition().subscription().filter(this::isSuperseded).isPresent()) {
            return state.with(true, false);
        }
        if (declared.isDeclared(receiver)) {
            return state.with(false, false);
        }
        long idle = Math.min(group.idleMillis().getAsLong(), now - incompleteAt);
        if (givenUp) {
            boolean awaited = attended && idle < RETURN_MS;
            return state.with(!awaited, awaited);
        }
        boolean function =
                queue.definition().subscription().filter(QueueSubscription::ofFunction).isPresent();
        return state.with(
                (function || state.yields())
                        && (state.orphan() || idle >= (function ? RETURN_MS : YIELD_MS)),
                false);
    }

    private static String describe(LiveQueue queue, List<String> groups, boolean all, long missed) {
        boolean subscription = queue.definition().subscription().isPresent();
        return (subscription
                        ? "no application declares it"
                        : "no application declares the groups "
                                + groups.stream().map(name -> "'" + LogText.of(name) + "'").toList()
                                + " any more")
                + ", and the number of messages missed for lack of room is "
                + missed
                + ". Deploy the receiver again, keep it for other code with "
                + command("receiver declare", queue, groups.getFirst())
                + " (it then refuses senders while it is full), or discard its messages with "
                + (all
                        ? command("queue rm", queue, "")
                        : command("queue rm-group", queue, groups.getFirst()));
    }

    private static String command(String verb, LiveQueue queue, String group) {
        return "'mpreg %s %s%s'"
                .formatted(
                        verb, queue.name(), group.isEmpty() ? "" : " --group=" + LogText.of(group));
    }

    private void mark(LiveQueue queue) {
        String name = queue.name();
        if (!QueueKind.of(name).isReserved()) {
            queue.run(
                    state ->
                            state.markGroups(
                                    group -> declared.isDeclared(ReceiverKeys.ofGroup(name, group)),
                                    group -> isOrphan(name, group)));
        }
    }

    /* The record says no while a visitor is attached, but its departure must wait for no round. */
    @Override
    public boolean isOrphan(String queue, String group) {
        String key = ReceiverKeys.ofGroup(queue, group);
        return declared.isGivenUp(key) && !records.of(key).attended();
    }

    @Override
    public boolean takeGap(String queue, String group) {
        return expiredGroups.take(queue, group)
                || records.missed(ReceiverKeys.ofGroup(queue, group)) > 0;
    }

    private String receiver(LiveQueue queue, String group) {
        return queue.definition()
                .subscription()
                .map(this::receiver)
                .orElseGet(() -> ReceiverKeys.ofGroup(queue.name(), group));
    }

    String receiver(QueueSubscription of) {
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
        expiredGroups.trim(placement::exists);
    }

    private boolean lacksGroup(String queue, String key) {
        LiveQueue own = placement.servedHere(queue);
        if (own == null) {
            return !placement.exists(queue);
        }
        // The group of a new declaration is in the definition before the queue has it.
        return Stream.concat(
                        own.call(state -> state.groups().stored()).stream(),
                        placement.editor(queue).stream()
                                .flatMap(one -> one.definition().groups().stream()))
                .noneMatch(
                        group -> ReceiverKeys.ofGroup(queue, group.name().orElse("")).equals(key));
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
