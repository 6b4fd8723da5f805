package io.mpreg.engine.queue.live;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.QueueSettings;
import io.mpreg.api.stream.StreamPosition;
import io.mpreg.api.stream.StreamStart;
import io.mpreg.engine.monitor.Activity;
import io.mpreg.engine.queue.capacity.QueueCapacity;
import io.mpreg.engine.queue.spi.MessageContent;
import io.mpreg.engine.queue.spi.QueueGauges;
import io.mpreg.engine.queue.spi.QueueStore;
import io.mpreg.engine.queue.spi.StoredMessage;
import io.mpreg.engine.queue.spi.StoredQueue;
import io.mpreg.engine.queue.spi.StreamStore;
import io.mpreg.engine.queue.spi.client.DeliverySink;
import io.mpreg.engine.queue.state.ConsumerState;
import io.mpreg.engine.queue.state.Copy;
import io.mpreg.engine.queue.state.Deduplication;
import io.mpreg.engine.queue.state.DeliveryState;
import io.mpreg.engine.queue.state.DispatchOptions;
import io.mpreg.engine.queue.state.GroupBacklog;
import io.mpreg.engine.queue.state.QueueEffects;
import io.mpreg.engine.queue.state.QueueEffects.StreamEffects;
import io.mpreg.engine.queue.state.QueueReadings;
import io.mpreg.engine.queue.state.QueueState;
import io.mpreg.engine.queue.stream.LiveStream;
import io.mpreg.engine.queue.stream.StreamContext;
import io.mpreg.engine.queue.stream.StreamHost;
import io.mpreg.engine.time.Deadlines;
import io.mpreg.engine.time.TickTimer;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Runs one queue's {@link QueueState} on this node: supplies the lock and the time, and carries out
 * the effects.
 *
 * <p><b>Threads.</b> Thread-safe. One lock guards the state. It is held briefly, and never while
 * the store or application code runs.
 */
public final class LiveQueue implements StreamHost, RecordHost {

    /** The approximate heap size of an empty queue. */
    public static final long BYTES = 6 << 10;

    private static final Duration RETRY = Duration.ofMillis(250);

    private final QueueContext shared;
    private final int number;
    private final String name;
    private final String owner;
    private volatile QueueSettings settings;
    private volatile boolean ownRetries;
    private final QueueTopics topics;

    private final QueueState state;
    private final QueueCapacity capacity;
    private final TickTimer timer;
    private final FullQueueRefusals refusals;
    private final ReentrantLock lock = new ReentrantLock();
    private final QueueBindings bindings;
    private final DefinitionWriter definition;
    private final AcknowledgeRate rate;
    private final QueueWriter writer;
    private final Settlements settlements;
    private final DeadLetterLog deaths;
    private final Optional<LiveSubscription> subscription;
    private final Optional<RecordTable> records;
    private final QueuePins pins;
    private volatile @Nullable LiveStream stream;

    private volatile boolean closed;

    /** The refusal of a queue that this node no longer leads. */
    private volatile @Nullable MpregException deposed;

    LiveQueue(QueueContext shared, StoredQueue stored) {
        this.shared = shared;
        this.number = stored.number();
        this.name = stored.name();
        this.owner = stored.owner();
        this.pins = new QueuePins(shared.store::mayDeliver);
        this.definition = new DefinitionWriter(this, stored);
        this.settings = stored.settings();
        this.ownRetries = stored.ownRetries();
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
        this.timer = new TickTimer(shared.workers, shared.platform.clock(), this::tick);
        this.bindings = new QueueBindings(shared.routes(name) ? shared.router : null, name);
        this.rate = new AcknowledgeRate(shared);
        this.subscription =
                stored.subscription().map(terms -> new LiveSubscription(this, capacity, terms));
        this.refusals = new FullQueueRefusals(this, capacity);
        this.writer = new QueueWriter(this, capacity, refusals);
        this.settlements = new Settlements(this);
        this.deaths = new DeadLetterLog(name, shared.workers);
        this.records =
                RecordTable.of(
                        this,
                        shared.store,
                        shared.platform.clock(),
                        shared.settings,
                        shared.journalBytes);
        if (settings.isStream()) {
            beginStream(shared.store.stream(stored)).watch();
        }
    }

    LiveStream beginStream(StreamStore log) {
        LiveStream begun =
                new LiveStream(
                        new StreamContext(
                                this, shared.store, log, shared.workers, shared.platform.clock()));
        state.beginStream(log);
        stream = begun;
        return begun;
    }

    /** Stores and opens a new queue. */
    public static LiveQueue create(QueueContext shared, StoredQueue stored) {
        if (stored.settings().isStream()) {
            // Open the log before saving the definition, so that a failure leaves no stream without
            // a log.
            shared.store.stream(stored);
        }
        shared.store.save(stored);
        LiveQueue queue = new LiveQueue(shared, stored);
        stored.bindings().forEach(queue.bindings::bind);
        return queue;
    }

    @Override
    public StoredQueue definition() {
        return definition.last();
    }

    /** Returns the running stream; empty for an ordinary queue. */
    public Optional<LiveStream> stream() {
        return Optional.ofNullable(stream);
    }

    /** Returns the running stream, or refuses an operation on an ordinary queue. */
    public LiveStream stream(String operation) {
        return stream().orElseThrow(() -> QueueArguments.noStream("queue", name, operation));
    }

    /** Returns the records; empty for a queue that delivers its messages. */
    public Optional<RecordTable> records() {
        return records;
    }

    /** Returns the depth that the user of the records reports. The lock must not be held. */
    public long recordDepth() {
        return records.map(RecordTable::depth).orElse(0L);
    }

    public QueueGauges gauges() {
        long more = recordDepth();
        return call(s -> QueueReadings.gauges(s, more));
    }

    Optional<LiveSubscription> subscription() {
        return subscription;
    }

    @Nullable LiveStream streamOrNull() {
        return stream;
    }

    public QueuePins pins() {
        return pins;
    }

    @Override
    public boolean pin() {
        return pins.pin();
    }

    @Override
    public void unpin() {
        pins.unpin();
    }

    /** Returns whether a job, a delivery or a stream's write is unfinished. */
    public boolean isAtWork() {
        return pins.hasJob()
                || stream().filter(LiveStream::isAtWork).isPresent()
                || call(s -> s.deliveries().unsettled()) > 0;
    }

    /** Returns the refusal of a request that has had no effect, because the queue is moving. */
    public MpregException moving() {
        return MpregException.of(
                ErrorCode.UNAVAILABLE,
                "queue '" + name + "' is moving to another node; try again",
                Map.of("uncertain", false));
    }

    @Override
    public boolean isLeaving() {
        return pins.isLeaving();
    }

    /** Stops the deliveries of a leaving queue. Its definition does not change any more. */
    public void freeze() {
        definition.freeze();
        run(s -> s.groups().pause(true));
    }

    public boolean isFrozen() {
        return definition.isFrozen();
    }

    /** Takes back {@link QueuePins#beginLeaving} and {@link #freeze}. */
    public void stay() {
        definition.thaw(() -> run(s -> s.groups().pause(closed || definition.last().paused())));
        pins.stay();
        shared.definitionChanged(name);
        save();
    }

    /** Returns a measure of the time in which a queue would deliver one more message. */
    public static double drainTime(long load, double acknowledgedPerSecond) {
        return (load + 1.0) / (1 + acknowledgedPerSecond);
    }

    public QueueContext shared() {
        return shared;
    }

    @Override
    public int number() {
        return number;
    }

    /** Returns the user or application that made the queue; empty for none. */
    public String owner() {
        return owner;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public QueueSettings settings() {
        return settings;
    }

    boolean ownRetries() {
        return ownRetries;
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

    @Override
    public void run(Consumer<QueueState> command) {
        beginStep();
        try {
            command.accept(state);
        } finally {
            endStep(QueueStore.Progress.IGNORED);
        }
    }

    @Override
    public <T> T call(Function<QueueState, T> command) {
        return call(QueueStore.Progress.IGNORED, command);
    }

    @Override
    public <T> T call(QueueStore.Progress progress, Function<QueueState, T> command) {
        long millis = shared.millis();
        return callAt(shared.platform.clock().nanos(), millis, progress, command);
    }

    /** Runs a step with the caller's readings of the monotonic clock and the wall clock. */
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
        // The clock was read before the lock was taken, so another step may have used a later time
        // meanwhile. The queue's time must never go back.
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
            StreamEffects onStream = effects.onStream();
            effects.writeTo(
                    shared.store,
                    settings.durability(),
                    onStream == null
                            ? progress
                            : Objects.requireNonNull(stream).carryOut(onStream, progress));
            if (effects.savesQueue()) {
                effects.expiredGroups().forEach(group -> shared.groupExpired(name, group));
                save();
            }
            // Report failures before waking consumers, so that monitors see a failure before its
            // redelivery.
            for (int i = 0; i < sequences.length; i++) {
                settlements.report(effects.failures().get(i), sequences[i]);
            }
            effects.lastDeath().ifPresent(deaths::add);
        } finally {
            if (effects.onSubscription() != null) {
                subscription.orElseThrow().carryOut(effects.onSubscription());
            }
            if (effects.nextTick() != Deadlines.NEVER) {
                timer.fireBy(effects.nextTick());
            }
            effects.wakeAll();
        }
    }

    /** Makes stored messages deliverable in one step, then confirms them to their senders. */
    void accept(List<PendingSend> sends) {
        writer.rememberStamps(sends);
        shared.events.enqueued(topics, sends);
        refusals.changed();
        beginStep();
        try {
            for (int i = 0; i < sends.size(); i++) {
                sends.get(i).enter(state, capacity);
            }
        } finally {
            endStep(QueueStore.Progress.IGNORED);
        }
        for (int i = 0; i < sends.size(); i++) {
            sends.get(i).confirm();
        }
        LiveStream appended = stream;
        if (appended != null) {
            appended.watch();
        }
    }

    /** Offers a FIRE_AND_FORGET message to the consumers. Selectors run before the lock. */
    void deliverUrgent(StoredMessage message) {
        Set<ConsumerState> selected = selected(message);
        run(s -> s.deliveries().deliverUrgent(message, selected));
    }

    /** Returns the groups for which a FIRE_AND_FORGET message is stored, one bit each. */
    long keepers(StoredMessage message) {
        if (!state.groups().isPulled()) {
            return 0;
        }
        Set<ConsumerState> selected = selected(message);
        return call(s -> s.groups().keepers(selected));
    }

    private Set<ConsumerState> selected(StoredMessage message) {
        List<ConsumerState> selecting = state.groups().selecting();
        return selecting.isEmpty()
                ? Set.of()
                : selecting.stream()
                        .filter(consumer -> consumer.options().matches(message))
                        .collect(Collectors.toSet());
    }

    @Override
    public void save() {
        definition.save();
    }

    /** Returns the groups that get a message sent now, one bit each. */
    @Override
    public long receivers() {
        return state.groups().mask();
    }

    /**
     * Returns these groups without the orphans that have no room for a message.
     *
     * @param additional true for the copy of a fan-out; some group must get any other message
     */
    long receiversOf(MessageContent content, boolean additional) {
        long all = receivers();
        long others = all & ~state.groups().orphans();
        return others == all
                        || (others == 0 && !additional)
                        || capacity.hasRoomForOrphans(content.size())
                ? all
                : others;
    }

    /** See {@link QueueState#largestBacklog}. */
    public Optional<GroupBacklog> largestBacklog() {
        return Long.bitCount(receivers()) < 2 ? Optional.empty() : call(QueueState::largestBacklog);
    }

    /** Reads the content of the message that a {@link Copy#ref} refers to. */
    public MessageContent read(long ref) {
        return ref > 0 ? shared.store.read(ref) : Objects.requireNonNull(stream).content(~ref);
    }

    /** Creates a missing group ahead of its consumers. It gets the messages from now on. */
    public void join(String group) {
        joinOrdinary(group).ifPresent(live -> live.reserve(group, StreamPosition.NEXT));
    }

    /*
     * Tests for a stream and joins under one hold of the lock. If the queue is just becoming a
     * stream, the group then either exists before the change or is joined as a stream's group.
     */
    private Optional<LiveStream> joinOrdinary(String group) {
        return call(
                s -> {
                    if (stream == null) {
                        s.groups().join(group);
                    }
                    return stream();
                });
    }

    public LocalConsumer attach(
            ConsumerSpec spec,
            String id,
            LocalConsumer.Client client,
            Type type,
            DeliverySink<? super LocalDelivery> listener) {
        checkOpen();
        String group = spec.group().orElse("");
        StreamPosition from = spec.from().orElse(StreamPosition.NEXT);
        if (stream == null && !from.equals(StreamPosition.NEXT)) {
            throw QueueArguments.noStream("from", name, "a start at " + from);
        }
        DispatchOptions options =
                DispatchOptions.of(spec, client.pulls(), client.longRetries(), client.longPauses());
        checkSelector(options);
        LocalConsumer.Request request =
                new LocalConsumer.Request(spec, options, id, client, type, listener);
        // Join the group first, so that it is stored before any message is delivered to it.
        return joinOrdinary(group)
                .map(live -> live.attach(group, from, start -> seat(request, Optional.of(start))))
                .orElseGet(() -> seat(request, Optional.empty()));
    }

    private void checkSelector(DispatchOptions options) {
        if (stream != null && options.selects()) {
            throw QueueArguments.noSelector(name);
        }
    }

    private LocalConsumer seat(LocalConsumer.Request request, Optional<StreamStart> start) {
        List<ConsumerState> earlier = new ArrayList<>(0);
        LocalConsumer attached =
                call(
                        s -> {
                            checkOpen();
                            checkSelector(request.options());
                            LocalConsumer consumer = new LocalConsumer(this, s, request, start);
                            s.attach(consumer, request.client().seat()).ifPresent(earlier::add);
                            return consumer;
                        });
        earlier.forEach(stay -> local(stay).superseded());
        return attached;
    }

    int take(LocalConsumer consumer, LocalDelivery[] into) {
        if (!pins.mayDeliver() && !consumer.isGone()) {
            refused(consumer);
            return 0;
        }
        beginStep();
        try {
            return state.dispatcher().take(consumer, into);
        } finally {
            endStep(QueueStore.Progress.IGNORED);
        }
    }

    /**
     * Suspends a consumer for a moment, because its executor has refused a task, the lease is over,
     * or a move is near.
     */
    void refused(LocalConsumer consumer) {
        run(s -> s.groups().refused(consumer));
        shared.platform.timers().schedule(RETRY, () -> run(s -> s.groups().retry(consumer)));
    }

    public SettingsChanges changes() {
        return new SettingsChanges(this, definition);
    }

    /** Applies other settings, which are not stored yet. */
    void settings(QueueSettings changed, boolean own) {
        ownRetries = own;
        settings = changed;
        run(s -> s.configure(changed, own));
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
        stream().ifPresent(LiveStream::close);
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
        consumers().forEach(consumer -> consumer.disconnect(reason));
        run(s -> capacity.close());
    }

    @Override
    public boolean isClosed() {
        return closed;
    }

    boolean isDeposed() {
        return deposed != null;
    }

    public List<LocalConsumer> consumers() {
        return call(s -> s.groups().consumers()).stream().map(LiveQueue::local).toList();
    }

    /** Reports the deliveries that listeners have and have not settled. */
    public void activities(Consumer<Activity> sink) {
        call(s -> s.deliveries().handedOver())
                .forEach(state -> sink.accept(local(state).activity()));
    }

    /*
     * The casts are safe: the state machine has only consumers and deliveries that this package has
     * created.
     */
    public static LocalDelivery local(DeliveryState delivery) {
        return (LocalDelivery) delivery;
    }

    static LocalConsumer local(ConsumerState consumer) {
        return (LocalConsumer) consumer;
    }

    /** Returns the number of messages that wait or are in flight. */
    public long load() {
        return capacity.messages().taken() - capacity.dead();
    }

    /**
     * Returns the number of dead letters beyond the default limit, which count towards the depth.
     */
    public int excessDead() {
        return capacity.dead();
    }

    /**
     * Deletes a group of a stream, or an unattended one of a queue; returns false if a stream has
     * none of that name.
     */
    public boolean deleteGroup(String group) {
        if (call(state -> state.deleteUnattended(group))) {
            save();
            return true;
        }
        if (stream().isEmpty() && !group.isEmpty()) {
            throw MpregRequestException.field(
                    "queue",
                    "queue '"
                            + name
                            + "' has no such group to delete: it must be one of several, have a backlog or be declared or an orphan, and have no consumer, poll or unacknowledged message");
        }
        return stream("queue.deleteGroup").deleteGroup(group);
    }

    private void tick() {
        if (!closed) {
            timer.fired();
            run(QueueState::tick);
        }
    }

    @Override
    public void checkOpen() {
        if (closed) {
            MpregException reason = deposed;
            throw reason != null ? reason : MpregRequestException.notFound("queue", name);
        }
    }

    /** Checks that the queue is open, and stores its definition if that is overdue. */
    void admit() {
        checkOpen();
        // If saving the definition has failed earlier, as on a full disk, save it now. The next
        // message may be for a consumer group that the store does not know yet.
        definition.storeOverdue();
    }
}
