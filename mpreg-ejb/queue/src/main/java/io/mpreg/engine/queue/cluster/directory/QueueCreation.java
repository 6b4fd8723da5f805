package io.mpreg.engine.queue.cluster.directory;

import io.mpreg.api.MpregException;
import io.mpreg.api.MpregLimitException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.queue.QueueSettings;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.engine.gate.Action;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.gate.UserLimits;
import io.mpreg.engine.queue.definition.KnownQueue;
import io.mpreg.engine.queue.definition.QueueDefinition;
import io.mpreg.engine.queue.definition.QueueDefinitions;
import io.mpreg.engine.queue.definition.QueueHome;
import io.mpreg.engine.queue.host.ServedQueues;
import io.mpreg.engine.queue.live.QueueArguments;
import io.mpreg.engine.queue.spi.StoredQueue;
import io.mpreg.engine.time.SerialLoop;
import io.mpreg.engine.topic.QueueKind;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The creation of a queue or a consumer group in a cluster. The registry decides who was first, and
 * the queue's home then makes its store.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class QueueCreation {
    /** The number of workers that creations for senders may block. */
    private static final int THREADS = 4;

    /** Lets a node that is about to serve without a majority still take the request. */
    private static final Duration SLACK = Duration.ofMillis(500);

    private final OwnerContext context;
    private final QueueDirectory directory;
    private final QueueDefinitions definitions;
    private final List<SerialLoop> creators;

    public QueueCreation(OwnerContext context, QueueDirectory directory) {
        this.context = context;
        this.directory = directory;
        this.definitions = context.definitions();
        this.creators = Stream.generate(context.workers()::loop).limit(THREADS).toList();
    }

    /**
     * Creates a queue for a client, which is null if it is the node, and blocks; returns false if
     * the name exists.
     */
    public boolean create(QueueSpec spec, QueueSettings settings, @Nullable Permissions by) {
        return create(
                fresh(spec.name(), settings, by)
                        .withOwnRetries(QueueArguments.ownRetries(spec, false)),
                by,
                // The node itself only passes on the number of its configuration.
                by != null
                        && spec.replicas().isPresent()
                        && !QueueKind.of(spec.name()).isReserved());
    }

    /** Creates a queue with a definition that has no number and no id yet. */
    public boolean create(StoredQueue fresh, @Nullable Permissions by) {
        return create(fresh, by, fresh.subscription().isEmpty());
    }

    private boolean create(StoredQueue fresh, @Nullable Permissions by, boolean numbered) {
        String name = fresh.name();
        KnownQueue known = awaitKnown(name).orElse(null);
        if (known != null) {
            if (numbered && fresh.settings().replicas() > 1 && known.definition().auto()) {
                context.await(definitions.maintain(known, present -> present.withAuto(false)));
            }
            awaitBarrier();
            return false;
        }
        return context.await(definitions.create(define(fresh, by, numbered))) && store(name);
    }

    /** Creates a missing queue for a sender, which is null if it is the node, without blocking. */
    public CompletableFuture<Boolean> createFor(String name, @Nullable Permissions sender) {
        Executor creator = creators.get(Math.floorMod(name.hashCode(), THREADS));
        return CompletableFuture.completedFuture(name)
                .thenComposeAsync(
                        any ->
                                definitions.find(name) != null
                                        ? CompletableFuture.completedFuture(false)
                                        : definitions.create(
                                                define(implicit(name, sender), sender, false)),
                        creator)
                .thenApplyAsync(created -> created && store(name), creator);
    }

    /**
     * Returns a queue by this node's copy of the registry, or empty once it may create one. It
     * throws if it cannot in time.
     */
    public Optional<KnownQueue> awaitKnown(String name) {
        return await(
                name, () -> definitions.find(name) != null && !context.registry().isStarting());
    }

    /**
     * Works like {@link #awaitKnown}, but waits until the node is current, because the queue is to
     * be changed. Only a current node says that there is none.
     */
    public Optional<KnownQueue> awaitPresent(String name) {
        Optional<KnownQueue> present = await(name, () -> false);
        if (present.isEmpty()) {
            if (!context.cluster().standing().isCurrent()) {
                throw notCurrent(name);
            }
            awaitBarrier();
        }
        return present;
    }

    private void awaitBarrier() {
        context.await(context.registry().barrier());
    }

    private Optional<KnownQueue> await(String name, BooleanSupplier enough) {
        BooleanSupplier decided =
                () ->
                        enough.getAsBoolean()
                                || context.cluster().standing().isCurrent()
                                || context.registry().actsAlone();
        if (!decided.getAsBoolean()
                && !context.await(
                        context.workers()
                                .until(decided, context.settings().ownerWait().plus(SLACK)))) {
            throw notCurrent(name);
        }
        return Optional.ofNullable(definitions.find(name));
    }

    private MpregException notCurrent(String name) {
        return QueueLocation.unknown("", context.registry().obstacle()).refusal(name, false);
    }

    /** Makes sure that a queue has a consumer group, if there is such a queue. */
    public void join(String name, String group) {
        KnownQueue known = awaitKnown(name).or(() -> awaitPresent(name)).orElse(null);
        if (known == null) {
            return;
        }
        List<String> groups = known.definition().groups();
        // A group that joins beside existing groups gets only the messages sent after it has
        // joined, so its consumer waits until the registry has the group. The first group gets all
        // messages in the queue, whenever it joins. So it skips the wait if the registry cannot be
        // changed now, not even provisionally (actsAlone).
        boolean waits =
                !groups.isEmpty()
                        || context.registry().isWritable()
                        || context.registry().actsAlone();
        if (groups.contains(group)) {
            awaitBarrier();
        } else if (waits) {
            awaitPresent(name)
                    .ifPresent(
                            queue ->
                                    context.await(
                                            definitions.update(
                                                    queue,
                                                    present ->
                                                            present.withGroups(
                                                                    List.of(group), false))));
        }
    }

    private StoredQueue implicit(String name, @Nullable Permissions sender) {
        return fresh(name, context.host().implicitSettings(name, sender), sender);
    }

    private static StoredQueue fresh(
            String name, QueueSettings settings, @Nullable Permissions by) {
        return StoredQueue.fresh(name, settings, by == null ? "" : by.caller().owner());
    }

    private QueueDefinition define(StoredQueue fresh, @Nullable Permissions by, boolean numbered) {
        String name = fresh.name();
        QueueSettings settings = fresh.settings();
        boolean auto = settings.replicas() > 1 && !numbered && context.marksAuto(name);
        QueueHome home;
        if (settings.replicas() > 1) {
            if (!auto) {
                context.host().replication().admitNumber(name);
            }
            if (fresh.subscription().isEmpty()) {
                admitReplicated(name, by);
            }
            home =
                    QueueHome.group(
                            context.host().replication().chooseGroup(name, settings.replicas()));
        } else {
            context.host().own().admit(name, by);
            home =
                    directory.hosts().isLeaving()
                            ? QueueHome.node(directory.hosts().homeFor(name).node())
                            : context.here();
        }
        return QueueDefinition.of(home, fresh).withAuto(auto);
    }

    /**
     * Throws unless an existing queue can get another number of replicas. It may found their group.
     */
    void admitReplicas(KnownQueue queue, int replicas) {
        String name = queue.name();
        if (QueueKind.of(name).isReserved()) {
            throw MpregRequestException.field(
                    "replicas",
                    "the node decides on those of queue '" + name + "'; see mpreg.queue.replicas");
        }
        if (replicas == 1 && context.shared().settings.replication().isAuto(name)) {
            throw MpregRequestException.field(
                    "replicas",
                    "mpreg.queue.replicas=auto gives the queue three; put the rule '"
                            + name
                            + "=1' before it");
        }
        ServedQueues.checkDurability(replicas, queue.definition().settings().durability());
        if (!context.registry().isWritable()) {
            throw notCurrent(name);
        }
        if (replicas > 1) {
            if (!queue.home().replicated()) {
                admitReplicated(name, null);
            }
            context.host().replication().chooseGroup(name, replicas);
        }
    }

    private void admitReplicated(String name, @Nullable Permissions by) {
        int limit = context.shared().settings.maxQueues();
        List<KnownQueue> replicated =
                definitions.all().stream()
                        .filter(
                                queue ->
                                        queue.home().replicated()
                                                && queue.definition().subscription().isEmpty())
                        .toList();
        if (by != null) {
            by.authorizeUnlessDenied(Action.ADMINISTER, name);
            by.limits()
                    .checkShare(
                            UserLimits.Resource.QUEUES,
                            limit,
                            replicated,
                            queue -> queue.definition().maker());
        }
        if (replicated.size() >= limit) {
            throw MpregLimitException.of(
                    "the cluster has "
                            + limit
                            + " replicated queues, which is the limit (mpreg.queue.max-queues); delete one or raise the limit",
                    limit);
        }
    }

    /*
     * Stores a new queue at once if the registry assigns it to this node's own store. QueueKeeper
     * would do that a moment later, but could not report a full disk to the creator.
     */
    private boolean store(String name) {
        KnownQueue known = definitions.find(name);
        if (known != null && known.home().equals(context.here())) {
            try {
                context.host().adopt(known.definition().toStored(known.id()));
            } catch (MpregException e) {
                context.awaitDone(definitions.delete(known), context.settings().ownerWait());
                throw e;
            }
        }
        return true;
    }
}
