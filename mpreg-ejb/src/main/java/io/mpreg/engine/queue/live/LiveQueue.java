package io.mpreg.engine.queue.live;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.MpregStorageException;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueSettings;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.SendReceipt;
import io.mpreg.engine.monitor.Activity;
import io.mpreg.engine.queue.capacity.QueueCapacity;
import io.mpreg.engine.queue.spi.ConsumerName;
import io.mpreg.engine.queue.spi.DeadLetterCause;
import io.mpreg.engine.queue.spi.MessageContent;
import io.mpreg.engine.queue.spi.QueueStore;
import io.mpreg.engine.queue.spi.StoredQueue;
import io.mpreg.engine.queue.spi.client.DeliverySink;
import io.mpreg.engine.queue.state.ConsumerGroup;
import io.mpreg.engine.queue.state.ConsumerState;
import io.mpreg.engine.queue.state.Deduplication;
import io.mpreg.engine.queue.state.DeliveryState;
import io.mpreg.engine.queue.state.QueueEffects;
import io.mpreg.engine.queue.state.QueueState;
import io.mpreg.engine.time.Deadlines;
import io.mpreg.wire.text.LogText;
import java.lang.System.Logger;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs one queue's {@link QueueState} on this node: supplies the lock and the time, and carries out
 * the effects.
 *
 * <p><b>Threads.</b> Thread-safe. One lock guards the state. It is held briefly, and never while
 * the store or application code runs.
 */
public final class LiveQueue {

    private static final Logger LOG = System.getLogger(LiveQueue.class.getName());

    /** The approximate heap size of an empty queue. */
    public static final long BYTES = 6 << 10;

    private static final Duration RETRY = Duration.ofMillis(250);

    private final QueueContext shared;
    private final int number;
    private final String name;
    private final String owner;
    private volatile QueueSettings settings;
    private final QueueTopics topics;

    private final QueueState state;
    private final QueueCapacity capacity;
    private final QueueTimer timer;
    private final FullQueueRefusals refusals;
    private final ReentrantLock lock = new ReentrantLock();
    private final QueueBindings bindings;
    private final ReentrantLock saving = new ReentrantLock();
    private final AcknowledgeRate rate;
    private final QueueWriter writer;
    private final Settlements settlements;
    private final AtomicInteger pins = new AtomicInteger();
    private final AtomicInteger jobs = new AtomicInteger();
    private volatile StoredQueue definition;
    private volatile boolean leaving;
    private volatile boolean frozen;
    private volatile boolean closed;

    /** The refusal of a queue that this node no longer leads. */
    private volatile @Nullable MpregException deposed;

    /** True if the store had no space for the current definition. */
    private volatile boolean unsaved;

    LiveQueue(QueueContext shared, StoredQueue stored) {
        this.shared = shared;
        this.number = stored.number();
        this.name = stored.name();
        this.owner = stored.owner();
        this.definition = stored;
        this.settings = stored.settings();
        this.topics = new QueueTopics(name, shared.router);
        this.capacity =
                new QueueCapacity(
                        shared.contentMemory, settings.maxDepth(), shared.settings.maxBytes());
        this.state =
                new QueueState(
                        stored,
                        shared.settings,
                        capacity,
                        shared.now(),
                        shared.random.nextLong(1L << 40));
        this.timer = new QueueTimer(shared, this::tick);
        this.bindings = new QueueBindings(shared.routes(name) ? shared.router : null, name);
        this.rate = new AcknowledgeRate(shared);
        this.refusals = new FullQueueRefusals(this, capacity);
        this.writer = new QueueWriter(this, capacity, refusals);
        this.settlements = new Settlements(this);
    }

    /** Stores and opens a new queue. */
    public static LiveQueue create(QueueContext shared, StoredQueue stored) {
        shared.store.save(stored);
        LiveQueue queue = new LiveQueue(shared, stored);
        stored.bindings().forEach(queue.bindings::bind);
        return queue;
    }

    /** Returns the definition as it was last saved. */
    public StoredQueue definition() {
        return definition;
    }

    /**
     * Keeps the queue on this node until {@link #unpin}; returns false if it has begun to leave.
     */
    public boolean pin() {
        pins.incrementAndGet();
        if (leaving) {
            unpin();
            return false;
        }
        return true;
    }

    public void unpin() {
        pins.decrementAndGet();
    }

    /** Starts work on a pinned queue, and unpins it when the work has ended. */
    public <T> CompletableFuture<T> unpinAfter(Supplier<CompletableFuture<T>> work) {
        CompletableFuture<T> result;
        try {
            result = work.get();
        } catch (RuntimeException e) {
            unpin();
            throw e;
        }
        result.whenComplete((value, failure) -> unpin());
        return result;
    }

    /**
     * Pins the queue for work of several writes, until {@link #endJob}. An orderly change of the
     * leader waits for it too. Returns false if the queue has begun to leave, or this node has no
     * lease.
     */
    public boolean beginJob() {
        jobs.incrementAndGet();
        boolean begun = shared.store.mayDeliver() && pin();
        if (!begun) {
            jobs.decrementAndGet();
        }
        return begun;
    }

    public void endJob() {
        unpin();
        jobs.decrementAndGet();
    }

    /** Returns whether a job or a delivery is unfinished. */
    public boolean isAtWork() {
        return jobs.get() > 0 || call(s -> s.deliveries().unsettled()) > 0;
    }

    /** Returns the refusal of a request that has had no effect, because the queue is moving. */
    public MpregException moving() {
        return MpregException.of(
                ErrorCode.UNAVAILABLE,
                "queue '" + name + "' is moving to another node; try again",
                Map.of("uncertain", false));
    }

    public boolean isPinned() {
        return pins.get() > 0;
    }

    /** Refuses further pins, because the queue moves to another node. */
    public void beginLeaving() {
        leaving = true;
    }

    public boolean isLeaving() {
        return leaving;
    }

    /** Stops the deliveries of a leaving queue. Its definition does not change any more. */
    public void freeze() {
        frozen = true;
        run(s -> s.groups().pause(true));
    }

    /** Returns a measure of the time in which a queue would deliver one more message. */
    public static double drainTime(long load, double acknowledgedPerSecond) {
        return (load + 1.0) / (1 + acknowledgedPerSecond);
    }

    public QueueContext shared() {
        return shared;
    }

    public int number() {
        return number;
    }

    /** Returns the user or application that made the queue; empty for none. */
    public String owner() {
        return owner;
    }

    public String name() {
        return name;
    }

    public QueueSettings settings() {
        return settings;
    }

    QueueTopics topics() {
        return topics;
    }

    public QueueBindings bindings() {
        return bindings;
    }

    public QueueWriter writer() {
        return writer;
    }

    /** Returns the deduplication index. Only the computation of keys is safe without the lock. */
    Deduplication deduplication() {
        return state.deduplication();
    }

    public Settlements settlements() {
        return settlements;
    }

    public AcknowledgeRate rate() {
        return rate;
    }

    /** Runs one step of the state machine under the lock, then carries out its effects. */
    public void run(Consumer<QueueState> command) {
        beginStep();
        try {
            command.accept(state);
        } finally {
            endStep(QueueStore.Progress.IGNORED);
        }
    }

    /** Runs a step that has a result. */
    public <T> T call(Function<QueueState, T> command) {
        return call(QueueStore.Progress.IGNORED, command);
    }

    /** Runs a step, and notifies {@code progress} when its store writes are durable. */
    public <T> T call(QueueStore.Progress progress, Function<QueueState, T> command) {
        long millis = shared.millis();
        return callAt(shared.platform.clock().nanos(), millis, progress, command);
    }

    /** Runs such a step with the caller's readings of the monotonic clock and the wall clock. */
    <T> T callAt(
            long nanos,
            long millis,
            QueueStore.Progress progress,
            Function<QueueState, T> command) {
        beginStep(nanos / QueueContext.NANOS_PER_MILLI, millis);
        try {
            return command.apply(state);
        } finally {
            endStep(progress);
        }
    }

    private void beginStep() {
        long millis = shared.millis();
        beginStep(shared.now(), millis);
    }

    private void beginStep(long now, long millis) {
        lock.lock();
        // The clock is read before the lock, so an earlier step may have had a later time.
        state.begin(Math.max(now, state.now()), millis);
    }

    private void endStep(QueueStore.Progress progress) {
        QueueEffects effects;
        long[] sequences;
        try {
            effects = state.end();
            sequences = shared.events.reserve(effects.failures().size());
        } finally {
            lock.unlock();
        }
        try {
            effects.writeTo(shared.store, settings.durability(), progress);
            if (effects.savesQueue()) {
                save();
            }
            // A failure is reported before the redelivery that it causes.
            for (int i = 0; i < sequences.length; i++) {
                report(effects.failures().get(i), sequences[i]);
            }
        } finally {
            if (effects.nextTick() != Deadlines.NEVER) {
                timer.fireBy(effects.nextTick());
            }
            effects.wakeAll();
        }
    }

    /** Makes stored messages deliverable in one step, then confirms them to their senders. */
    void accept(List<PendingSend> sends) {
        shared.events.enqueued(topics, sends);
        refusals.changed();
        beginStep();
        try {
            for (int i = 0; i < sends.size(); i++) {
                PendingSend send = sends.get(i);
                state.intake()
                        .accept(send.ref, send.message, send.size, send.since, send.addressees);
            }
        } finally {
            endStep(QueueStore.Progress.IGNORED);
        }
        for (int i = 0; i < sends.size(); i++) {
            PendingSend send = sends.get(i);
            send.outcome.complete(
                    new SendReceipt(
                            send.message.head().id(),
                            QueueEvents.correlation(send.message),
                            false,
                            send.durability));
        }
    }

    /**
     * Stores the queue's definition. On a full disk the change takes effect anyway and is stored
     * before the next message is accepted, because attaching consumers and resuming the queue is
     * the way to free space.
     */
    public void save() {
        try {
            store();
        } catch (MpregStorageException e) {
            if (e.code() != ErrorCode.STORAGE_FULL) {
                throw e;
            }
            if (!unsaved) {
                LOG.log(
                        Logger.Level.WARNING,
                        "a change of queue ''{0}'' will be stored when there is space: {1}",
                        name,
                        e.getMessage());
            }
            unsaved = true;
            shared.workers.after(RETRY, this::saveAgain);
        }
    }

    private void saveAgain() {
        if (unsaved && !closed) {
            save();
        }
    }

    private void store() {
        saving.lock();
        try {
            StoredQueue current =
                    call(
                            s ->
                                    new StoredQueue(
                                            number,
                                            name,
                                            settings,
                                            s.groups().isPaused(),
                                            s.groups().stored(),
                                            bindings.all(),
                                            owner,
                                            definition.created(),
                                            "",
                                            definition.id()));
            if (frozen) {
                return;
            }
            if (!closed) {
                definition = current;
                shared.definitionChanged(name);
            }
            if (!closed || deposed != null) {
                shared.store.save(current);
            }
            unsaved = false;
        } finally {
            saving.unlock();
        }
    }

    /** Returns the groups that get a message sent now, one bit each. */
    public long receivers() {
        return state.groups().mask();
    }

    public MessageContent read(long ref) {
        return shared.store.read(ref);
    }

    public LocalConsumer attach(
            ConsumerSpec spec,
            String id,
            LocalConsumer.Client client,
            Type type,
            DeliverySink<? super LocalDelivery> listener) {
        checkOpen();
        String groupName = spec.group().orElse("");
        // Store the group before it gets a delivery.
        run(s -> s.groups().join(groupName));
        List<ConsumerState> earlier = new ArrayList<>(0);
        LocalConsumer attached =
                call(
                        s -> {
                            checkOpen();
                            ConsumerGroup group = s.groups().join(groupName);
                            LocalConsumer consumer =
                                    new LocalConsumer(
                                            this,
                                            group,
                                            s.nameFor(
                                                    new ConsumerName(groupName, id),
                                                    client.idOwner()),
                                            id,
                                            spec,
                                            client,
                                            type,
                                            listener);
                            s.attach(consumer, client.seat()).ifPresent(earlier::add);
                            return consumer;
                        });
        earlier.forEach(stay -> ((LocalConsumer) stay).superseded());
        return attached;
    }

    int take(LocalConsumer consumer, LocalDelivery[] into) {
        if (!shared.store.mayDeliver() && !consumer.isGone()) {
            refused(consumer);
            return 0;
        }
        beginStep();
        try {
            return state.deliveries().take(consumer, into);
        } finally {
            endStep(QueueStore.Progress.IGNORED);
        }
    }

    /**
     * Suspends a consumer for a moment, because its executor has refused a task or the lease is
     * over.
     */
    void refused(LocalConsumer consumer) {
        run(s -> s.groups().refused(consumer));
        shared.platform.timers().schedule(RETRY, () -> run(s -> s.groups().retry(consumer)));
    }

    /**
     * Changes the settings that a specification names, and returns all settings once they are
     * stored.
     */
    public QueueSettings configure(QueueSpec spec) {
        saving.lock();
        try {
            checkOpen();
            QueueSettings changed = QueueArguments.changed(spec, settings);
            if (!changed.equals(settings)) {
                settings = changed;
                run(s -> s.configure(changed, shared.settings.maxBackoff()));
                save();
            }
            return changed;
        } finally {
            saving.unlock();
        }
    }

    /** Takes the settings and bindings that the cluster has agreed on, and stores them. */
    public void conform(QueueSettings agreed, List<QueueBinding> bound) {
        saving.lock();
        try {
            checkOpen();
            QueueSettings changed = QueueArguments.changed(agreed, settings);
            if (!changed.equals(settings)) {
                settings = changed;
                run(s -> s.configure(changed, shared.settings.maxBackoff()));
            }
            bindings.clear();
            bound.forEach(bindings::bind);
            save();
        } finally {
            saving.unlock();
        }
    }

    public void pause(boolean paused) {
        run(s -> s.groups().pause(paused));
        save();
    }

    /** Stops deliveries and sends. The messages stay in the store. */
    public void close() {
        closed = true;
        run(s -> s.groups().pause(true));
        timer.off();
        shared.definitionChanged(name);
        bindings.clear();
    }

    /**
     * Closes a queue that this node no longer leads, and ends its consumers without waiting for
     * their listeners.
     */
    public void depose(MpregException reason) {
        deposed = reason;
        close();
        consumers().forEach(consumer -> consumer.deposed(reason));
        run(s -> capacity.close());
    }

    public boolean isClosed() {
        return closed;
    }

    public List<LocalConsumer> consumers() {
        return call(s -> s.groups().consumers()).stream().map(LocalConsumer.class::cast).toList();
    }

    /** Reports the deliveries that listeners have and have not settled. */
    public void activities(Consumer<Activity> sink) {
        call(s -> s.deliveries().handedOver())
                .forEach(state -> sink.accept(local(state).activity()));
    }

    /* The state machine holds no other consumers and deliveries than those that this class gave it. */
    private static LocalDelivery local(DeliveryState delivery) {
        return (LocalDelivery) delivery;
    }

    /** Returns the number of messages that wait or are in flight. */
    public long load() {
        return capacity.messages().taken();
    }

    private void tick() {
        if (!closed) {
            timer.fired();
            run(QueueState::tick);
        }
    }

    private void report(QueueEffects.FailedDelivery failure, long sequence) {
        LocalDelivery delivery = local(failure.delivery());
        MessageContent content;
        try {
            content = delivery.content();
        } catch (MpregException e) {
            LOG.log(
                    Logger.Level.DEBUG,
                    "no event is reported for an unreadable message",
                    LogText.of(e));
            return;
        }
        if (failure.error().isEmpty()) {
            shared.events.returned(topics, delivery, content, sequence);
            return;
        }
        String error = failure.error().get();
        boolean dead = failure.cause().isPresent();
        if (!dead) {
            shared.events.requeued(topics, delivery, content, error, sequence);
        }
        shared.events.failed(topics, delivery, content, error);
        if (dead && settings.deadLetter()) {
            DeadLetterCause cause = failure.cause().get();
            shared.events.deadLettered(topics, delivery.messageId(), content, cause, sequence);
        }
    }

    void checkOpen() {
        if (closed) {
            MpregException reason = deposed;
            throw reason != null ? reason : MpregRequestException.notFound("queue", name);
        }
    }

    /** Checks that the queue is open, and stores its definition if that is overdue. */
    void admit() {
        checkOpen();
        if (unsaved) {
            // A message may be for a consumer group that the store does not know.
            store();
        }
    }
}
