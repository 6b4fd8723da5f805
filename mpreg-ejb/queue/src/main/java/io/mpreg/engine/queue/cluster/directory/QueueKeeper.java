package io.mpreg.engine.queue.cluster.directory;

import io.mpreg.api.MpregException;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.queue.definition.KnownQueue;
import io.mpreg.engine.queue.definition.QueueDefinition;
import io.mpreg.engine.queue.definition.QueueDefinitions;
import io.mpreg.engine.queue.host.HostedQueue;
import io.mpreg.engine.queue.live.LiveQueue;
import io.mpreg.engine.queue.spi.StoredQueue;
import io.mpreg.engine.queue.state.QueueContents;
import io.mpreg.engine.registry.spi.SharedRegistry;
import io.mpreg.engine.time.SerialLoop;
import io.mpreg.engine.topic.QueueKind;
import io.mpreg.wire.text.LogText;
import java.lang.System.Logger;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Makes this node's stores agree with the registry. It looks at a name whenever its definition or
 * its queue changes.
 *
 * <pre>
 * a stored queue whose id                    is
 * is deleted                                 removed; what it took after the deletion goes to the queue that has its name now
 * the registry does not know                 imported
 * has its home here                          given the registry's settings, bindings and groups
 * has its home elsewhere                     merged into that one
 * a queue whose home is here, but no store   created empty; deleted if only a lagging replica has told of it
 * </pre>
 *
 * <p><b>Threads.</b> Thread-safe. One name is looked at by one worker at a time.
 */
public final class QueueKeeper {
    private static final Logger LOG = System.getLogger(QueueKeeper.class.getName());
    private static final int THREADS = 2;
    private static final int MAX_REPORTED = 100;

    private final OwnerContext context;
    private final QueueDirectory directory;
    private final QueueDefinitions definitions;
    private final SharedRegistry registry;
    private final List<SerialLoop> workers;
    private final Set<String> due = ConcurrentHashMap.newKeySet();
    private final AtomicInteger looking = new AtomicInteger();

    /** The names to look at again in the next round. */
    private final Set<String> postponed = new ConcurrentSkipListSet<>();

    /** The names whose definitions this node is changing. */
    private final Set<String> reporting = ConcurrentHashMap.newKeySet();

    /** The groups that have inherited, while the registry does not say so yet. */
    private final Map<String, List<String>> inherited = new ConcurrentHashMap<>();

    /** The deleted queues whose later messages are still to be merged. */
    private final Set<String> salvaging = ConcurrentHashMap.newKeySet();

    /** The queues whose failed creation is in the log. */
    private final Set<String> uncreated = ConcurrentHashMap.newKeySet();

    private final AtomicBoolean counted = new AtomicBoolean();
    private final AtomicBoolean surveyed = new AtomicBoolean();
    private volatile Consumer<String> merger = name -> {};
    private volatile boolean closed;

    /**
     * The move of a queue's messages into the queue of its name elsewhere.
     *
     * @param id the id of that queue
     * @param since the time before which the messages are deleted instead
     */
    public record Merge(HostedQueue source, Member target, long id, long since) {}

    public QueueKeeper(OwnerContext context, QueueDirectory directory) {
        this.context = context;
        this.directory = directory;
        this.definitions = context.definitions();
        this.registry = definitions.registry();
        this.workers = Stream.generate(context.workers()::loop).limit(THREADS).toList();
    }

    /** Introduces the stored queues that the registry lacks, and follows the directory. */
    public void start() {
        boolean fresh = registry.isFresh();
        definitions.introduce(
                context.here(),
                context.host().own().all().stream()
                        .filter(queue -> QueueKind.of(queue.name()).isShared())
                        .filter(queue -> fresh || !isKnown(new HostedQueue(context.here(), queue)))
                        .map(LiveQueue::definition)
                        .filter(queue -> !queue.isInTransit())
                        .toList());
        context.host().replication().restored().forEach(definitions::introduceTentatively);
        directory.watch(this::check);
        registry.onCurrent(() -> context.workers().execute(this::checkAll));
        registry.keepLapseWhile(() -> !surveyed.get() || looking.get() > 0 || !salvaging.isEmpty());
        context.host().own().all().forEach(queue -> check(queue.name()));
    }

    /** Sets the listener for the names that have a {@link #merge}. It must not block. */
    public void onMerge(Consumer<String> listener) {
        merger = listener;
    }

    /** Looks again at the names whose upkeep has failed or had to wait. */
    public void retry() {
        for (String name : List.copyOf(postponed)) {
            postponed.remove(name);
            check(name);
        }
    }

    public void close() {
        closed = true;
    }

    /**
     * Returns the queues that this node owns and does not have, and reports them once after the
     * start.
     */
    private List<String> missing() {
        List<String> missing =
                definitions.at(context.here()).stream()
                        .filter(name -> context.host().own().find(name) == null)
                        .toList();
        // Warn of queues that the registry places here but the store lacks. Provisional ones are
        // left out: this node has only just defined them, so no data is lost.
        List<String> lost = missing.stream().filter(name -> !isProvisional(name)).toList();
        if (!counted.getAndSet(true) && !lost.isEmpty()) {
            LOG.log(
                    Logger.Level.WARNING,
                    "this node''s data folder lacks {0} queues that it owns, such as ''{1}''. They start empty, with their settings, groups and bindings",
                    lost.size(),
                    lost.get(0));
        }
        return missing;
    }

    private boolean isProvisional(String name) {
        KnownQueue known = definitions.find(name);
        return known != null && known.provisional();
    }

    private void checkAll() {
        missing().forEach(this::check);
        context.host().own().all().forEach(queue -> check(queue.name()));
        context.host().replication().all().forEach(queue -> check(queue.name()));
        retry();
        surveyed.set(true);
    }

    private void check(String name) {
        KnownQueue known = definitions.find(name);
        boolean concerned =
                (known != null && isHere(known))
                        || !directory.hosted(name).isEmpty()
                        || salvaging.contains(name);
        if (concerned && due.add(name)) {
            looking.incrementAndGet();
            workers.get(Math.floorMod(name.hashCode(), THREADS)).execute(() -> look(name));
        }
    }

    private boolean isHere(KnownQueue known) {
        return known.home().replicated()
                ? context.isSelf(context.host().replication().leader(known.name()).orElse(null))
                : known.home().equals(context.here());
    }

    private boolean isKnown(HostedQueue hosted) {
        KnownQueue known = definitions.find(hosted.queue().name());
        return known != null && known.ids().contains(hosted.id());
    }

    private void look(String name) {
        due.remove(name);
        try {
            if (!closed) {
                keep(name);
            }
        } catch (MpregException e) {
            LOG.log(Logger.Level.DEBUG, "the upkeep of a queue is put off", e);
            postponed.add(name);
        } finally {
            looking.decrementAndGet();
        }
    }

    private void keep(String name) {
        boolean salvages = false;
        for (HostedQueue hosted : directory.hosted(name)) {
            if (registry.isDeleted(hosted.id())) {
                salvages |= !hosted.isOpen() || !remove(hosted);
            } else if (hosted.isOpen()) {
                keepOpen(hosted, definitions.find(name));
            }
        }
        if (salvages) {
            salvaging.add(name);
            postponed.add(name);
        } else {
            salvaging.remove(name);
        }
        KnownQueue known = definitions.find(name);
        if (known != null
                && isHere(known)
                && (known.home().replicated() || !directory.oldFolder().isHeldBack(name))
                && directory.hosted(name).stream()
                        .noneMatch(hosted -> hosted.home().equals(known.home()))) {
            create(known);
        }
        merge(name).ifPresent(any -> merger.accept(name));
    }

    private void keepOpen(HostedQueue hosted, @Nullable KnownQueue known) {
        String name = hosted.queue().name();
        if (known == null || !known.ids().contains(hosted.id())) {
            definitions.introduce(hosted.home(), List.of(hosted.queue().definition()));
        } else if (hosted.home().equals(known.home())) {
            conform(hosted.queue(), known);
        } else {
            report(
                    known,
                    present -> present.withGroups(hosted.queue().definition().groupNames(), true));
            postponed.add(name);
        }
    }

    /**
     * Removes a deleted queue; returns false if it has confirmed messages for the queue that has
     * its name now.
     */
    private boolean remove(HostedQueue hosted) {
        // This queue was deleted, but may have confirmed messages while its node was cut off. Those
        // are kept for a new queue of the same name, if there is one. While other nodes are still
        // adding their definitions to the registry, such a queue may yet appear.
        boolean undecided = registry.othersImport();
        // Check whether a queue of the same name now exists in another place. Ask the registry
        // itself, because this node's decoded view of the definitions lags a moment behind it.
        boolean replaced =
                definitions
                        .homeInRegistry(hosted.queue().name())
                        .filter(home -> !home.equals(hosted.home()))
                        .isPresent();
        OptionalLong lapse = registry.lapsedAt();
        if ((replaced || undecided)
                && lapse.isPresent()
                && hasSince(hosted.queue(), lapse.getAsLong())) {
            return false;
        }
        context.host().remove(hosted);
        return true;
    }

    private static boolean hasSince(LiveQueue queue, long millis) {
        return queue.call(state -> QueueContents.hasSince(state, millis))
                || queue.stream()
                        .filter(one -> one.store().offsetAt(millis) < one.store().next())
                        .isPresent();
    }

    private void create(KnownQueue known) {
        StoredQueue empty = known.definition().toStored(known.id());
        if (!context.cluster().standing().isCurrent() && !registry.actsAlone()) {
            postponed.add(known.name());
        } else if (known.definition().tentative()) {
            postponed.add(known.name());
            if (!known.provisional() && reporting.add(known.name())) {
                context.host()
                        .replication()
                        .has(known.home().id(), known.name())
                        .thenCompose(
                                has ->
                                        has
                                                ? CompletableFuture.completedFuture(false)
                                                : definitions.deleteIfTentative(known.name()))
                        .whenComplete((deleted, failure) -> reporting.remove(known.name()));
            }
        } else if (known.home().replicated()) {
            context.host()
                    .replication()
                    .create(known.home().id(), empty)
                    .exceptionally(failure -> postponed.add(known.name()));
        } else {
            if (!counted.get()) {
                missing();
            }
            createHere(empty);
        }
    }

    private void createHere(StoredQueue empty) {
        try {
            context.host().adopt(empty);
            uncreated.remove(empty.name());
        } catch (MpregException e) {
            if (uncreated.size() < MAX_REPORTED && uncreated.add(empty.name())) {
                LOG.log(
                        Logger.Level.WARNING,
                        "this node cannot create its queue ''{0}'', and keeps trying: {1}",
                        LogText.of(empty.name()),
                        e.getMessage());
            }
            throw e;
        }
    }

    /*
     * Makes a running queue match its definition in the registry. Two changes are instead reported
     * to the registry, because only the queue's node knows of them: the queue has dropped a
     * consumer group, or has gained its first group while the registry could not be changed.
     */
    private void conform(LiveQueue queue, KnownQueue known) {
        String name = known.name();
        QueueDefinition wanted = known.definition();
        Optional<KnownQueue> before = directory.conformed(queue);
        List<String> has = queue.definition().groupNames();
        List<String> abandoned =
                Stream.concat(
                                before.stream().flatMap(one -> one.definition().groups().stream()),
                                deletedGroups(queue, wanted))
                        .filter(group -> !has.contains(group))
                        .toList();
        List<String> heirs =
                wanted.inheriting().stream().filter(group -> !abandoned.contains(group)).toList();
        for (String group : wanted.groups()) {
            if (heirs.contains(group) && !inherited.getOrDefault(name, List.of()).contains(group)) {
                new GroupInheritance(context, queue).join(group, Long.MIN_VALUE);
            } else if (!has.contains(group) && !abandoned.contains(group)) {
                // The group is new to this node. If the node was cut off from the registry, it may
                // have accepted messages after the group was created, without storing them for the
                // group. So give the group the waiting messages sent since the cut-off.
                registry.lapsedAt()
                        .ifPresentOrElse(
                                since -> new GroupInheritance(context, queue).join(group, since),
                                () -> queue.join(group));
            }
        }
        inherited.compute(name, (same, earlier) -> heirs.isEmpty() ? null : heirs);
        if (!before.equals(Optional.of(known))) {
            if (!wanted.without(abandoned, List.of()).isMetBy(queue.definition())) {
                wanted.subscription()
                        .ifPresentOrElse(
                                agreed -> queue.changes().resubscribe(any -> agreed),
                                () ->
                                        queue.changes()
                                                .conform(
                                                        wanted.settings(),
                                                        wanted.ownRetries(),
                                                        wanted.bindings()));
            }
            directory.conformed(queue, known);
        }
        report(known, present -> present.without(abandoned, heirs).withGroups(has, false));
    }

    /*
     * Returns the groups that the registry lists but the stream has deleted. A deletion can reach
     * the stream before the group's entry in the registry does, and that entry must not create the
     * group again.
     */
    private static Stream<String> deletedGroups(LiveQueue queue, QueueDefinition wanted) {
        return queue.stream().stream()
                .flatMap(stream -> wanted.groups().stream().filter(stream::isDeleted));
    }

    /** Changes a definition in the background, if that changes anything. */
    private void report(KnownQueue known, UnaryOperator<QueueDefinition> change) {
        if (change.apply(known.definition()).equals(known.definition())) {
            return;
        }
        postponed.add(known.name());
        if (registry.isWritable() && reporting.add(known.name())) {
            definitions
                    .maintain(known, change)
                    .whenComplete((changed, failure) -> reporting.remove(known.name()));
        }
    }

    /** Returns the merge that is due for a name, if it can begin. */
    public Optional<Merge> merge(String name) {
        KnownQueue known = definitions.find(name);
        Member target = directory.locate(name).owner();
        if (known == null || target == null || !registry.isWritable()) {
            return Optional.empty();
        }
        for (HostedQueue hosted : directory.hosted(name)) {
            if (hosted.isOpen() && !hosted.home().equals(known.home())) {
                QueueDefinition definition = known.definition();
                if (known.ids().contains(hosted.id())
                        && definition
                                .withGroups(hosted.queue().definition().groupNames(), true)
                                .equals(definition)) {
                    return Optional.of(new Merge(hosted, target, known.id(), Long.MIN_VALUE));
                }
                OptionalLong lapse = registry.lapsedAt();
                if (registry.isDeleted(hosted.id())
                        && salvaging.contains(name)
                        && lapse.isPresent()) {
                    return Optional.of(new Merge(hosted, target, known.id(), lapse.getAsLong()));
                }
            }
        }
        return Optional.empty();
    }
}
