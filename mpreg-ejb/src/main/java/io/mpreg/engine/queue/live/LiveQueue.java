package io.mpreg.engine.queue.live;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.MpregStorageException;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.DeliveryListener;
import io.mpreg.api.queue.QueueSettings;
import io.mpreg.engine.log.LogText;
import io.mpreg.engine.queue.QueueInspector;
import io.mpreg.engine.queue.spi.DeadLetterCause;
import io.mpreg.engine.queue.spi.MessageContent;
import io.mpreg.engine.queue.spi.QueueStore;
import io.mpreg.engine.queue.spi.StoredQueue;
import io.mpreg.engine.queue.state.ConsumerEnd;
import io.mpreg.engine.queue.state.ConsumerGroup;
import io.mpreg.engine.queue.state.ConsumerGroups;
import io.mpreg.engine.queue.state.Copy;
import io.mpreg.engine.queue.state.Deduplication;
import io.mpreg.engine.queue.state.QueueEffects;
import io.mpreg.engine.queue.state.QueueState;
import io.mpreg.engine.time.Deadlines;
import java.lang.System.Logger;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiFunction;
import java.util.function.Predicate;

/**
 * One queue at work: takes messages, hands them to consumers, and settles them.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads. One lock guards the {@link QueueState};
 * it is held for a few instructions at a time, and never while the store or foreign code runs.
 */
public final class LiveQueue {

    private static final Logger LOG = System.getLogger(LiveQueue.class.getName());

    /** About how many bytes a queue takes without messages. */
    public static final long BYTES = 6 << 10;

    private static final Duration RETRY = Duration.ofMillis(250);

    private final QueueContext hub;
    private final int number;
    private final String name;
    private final QueueSettings settings;
    private final QueueTopics topics;
    private final ConsumerGroups groups;
    private final QueueState stock;
    private final ReentrantLock lock = new ReentrantLock();
    private final QueueBindings bindings;
    private final ReentrantLock saving = new ReentrantLock();
    private final AcknowledgeRate rate;
    private final QueueWriter writer;
    private final Settlements settlements;
    private volatile boolean closed;

    /** Whether the store had no space for the queue as it is now. */
    private volatile boolean unsaved;

    public LiveQueue(QueueContext hub, int number, String name, QueueSettings settings) {
        this.hub = hub;
        this.number = number;
        this.name = name;
        this.settings = settings;
        this.topics = new QueueTopics(name);
        this.groups = new ConsumerGroups(QueueState.byPriority(settings), settings.singleActive());
        this.stock = new QueueState(hub, number, settings, groups, this::tick);
        this.bindings = new QueueBindings(hub.router, name);
        this.rate = new AcknowledgeRate(hub);
        this.writer = new QueueWriter(this, stock.ledger);
        this.settlements = new Settlements(this);
    }

    public QueueContext hub() {
        return hub;
    }

    public int number() {
        return number;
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

    /** By what messages are known; its keys may be asked for without the lock. */
    Deduplication seen() {
        return stock.seen;
    }

    public Settlements settlements() {
        return settlements;
    }

    public AcknowledgeRate rate() {
        return rate;
    }

    /** Lets somebody look at, or change, the stock under the lock, and does what follows. */
    public <T> T with(BiFunction<QueueState, QueueEffects, T> action) {
        return with(QueueStore.Progress.IGNORED, action);
    }

    /**
     * The same.
     *
     * @param progress learns when what follows is as safe as the queue says
     */
    <T> T with(QueueStore.Progress progress, BiFunction<QueueState, QueueEffects, T> action) {
        QueueEffects after = new QueueEffects(hub.events);
        T result;
        lock.lock();
        try {
            result = action.apply(stock, after);
        } finally {
            lock.unlock();
        }
        carryOut(after, progress);
        return result;
    }

    /** Begins as a new queue. */
    public void begin() {
        groups.add(0, null, hub.now());
        store();
    }

    /**
     * Stores the queue as it is now. Without space for it that is done later, before the next
     * message is taken: consumers come, and what is paused goes on, on a full disk too, for that is
     * what frees it.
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
                        "a change of queue ''{0}'' is stored when there is space: {1}",
                        name,
                        e.getMessage());
            }
            unsaved = true;
            hub.platform.timers().schedule(RETRY, this::saveAgain);
        }
    }

    private void saveAgain() {
        if (unsaved && !closed) {
            try {
                hub.platform.workers().execute(this::save);
            } catch (RejectedExecutionException e) {
                LOG.log(Logger.Level.DEBUG, "the node stops before there is space", e);
            }
        }
    }

    private void store() {
        saving.lock();
        try {
            StoredQueue now;
            lock.lock();
            try {
                now =
                        new StoredQueue(
                                number,
                                name,
                                settings,
                                stock.paused,
                                groups.stored(),
                                bindings.all());
            } finally {
                lock.unlock();
            }
            if (!closed) {
                hub.store.save(now);
            }
            unsaved = false;
        } finally {
            saving.unlock();
        }
    }

    /** Who gets a message that is sent now, one bit each. */
    public long receivers() {
        return groups.mask();
    }

    public MessageContent read(long ref) {
        return hub.store.read(ref);
    }

    public LocalConsumer attach(
            ConsumerSpec spec,
            String id,
            LocalConsumer.Client client,
            Type type,
            DeliveryListener<Object> listener) {
        checkOpen();
        String groupName = spec.group().orElse("");
        // The group is stored before it gets anything.
        with((s, after) -> groups.join(groupName, name, hub.now(), after));
        return with(
                (s, after) -> {
                    ConsumerGroup group = groups.join(groupName, name, hub.now(), after);
                    groups.admit(group, spec.exclusive(), name);
                    LocalConsumer consumer =
                            new LocalConsumer(this, group, id, spec, client, type, listener);
                    group.consumers.add(consumer);
                    stock.addressing.arrived(consumer, after);
                    stock.directing.arrived(consumer, after);
                    after.wake(consumer);
                    return consumer;
                });
    }

    /** Ends a consumer, or gives back what one still has that was closed before. */
    void detach(LocalConsumer consumer, ConsumerEnd how) {
        with(
                (s, after) -> {
                    if (consumer.gone) {
                        if (!how.settles) {
                            s.giveBack(consumer, any -> true, after);
                        }
                        return false;
                    }
                    consumer.gone = true;
                    consumer.mayReturn = how.mayReturn;
                    consumer.activity = LocalConsumer.Activity.BUSY;
                    ConsumerGroup group = consumer.group;
                    boolean first = group.consumers.indexOf(consumer) == 0;
                    group.consumers.remove(consumer);
                    group.idle.remove(consumer);
                    s.giveBack(consumer, d -> !how.settles || d.handedAt < 0, after);
                    while (consumer.pollUrgent() != null) {
                        s.counts.dropped++;
                    }
                    s.addressing.departed(consumer, after);
                    if (group.consumers.isEmpty()) {
                        group.emptySince = hub.now();
                        s.alarm.fireBy(groups.nextEnd(Deadlines.millis(hub.settings.groupTime())));
                    } else if (first && settings.singleActive()) {
                        group.consumers.get(0).ready();
                        groups.wake(group.consumers.get(0), after);
                    }
                    s.wakeAll(group, after);
                    return true;
                });
    }

    /** Takes a delivery back that nobody has worked on; false if it was settled before. */
    boolean giveBack(LocalDelivery delivery) {
        return with(
                (s, after) -> {
                    if (!delivery.isSettleable() || !s.close(delivery, after)) {
                        return false;
                    }
                    s.returned(delivery, after);
                    return true;
                });
    }

    void request(LocalConsumer consumer, int more) {
        with(
                (s, after) -> {
                    consumer.allow(more);
                    groups.credited(consumer, s.paused, after);
                    return true;
                });
    }

    int take(LocalConsumer consumer, LocalDelivery[] into) {
        QueueEffects after = new QueueEffects(hub.events);
        int count;
        lock.lock();
        try {
            count = stock.take(consumer, into, after);
        } finally {
            lock.unlock();
        }
        carryOut(after, QueueStore.Progress.IGNORED);
        return count;
    }

    /** A consumer's executor takes no tasks at present: others have to do its work. */
    void refused(LocalConsumer consumer) {
        with(
                (s, after) -> {
                    consumer.activity = LocalConsumer.Activity.REFUSED;
                    s.wakeAll(after);
                    return true;
                });
        hub.platform.timers().schedule(RETRY, () -> retry(consumer));
    }

    private void retry(LocalConsumer consumer) {
        with(
                (s, after) -> {
                    if (!consumer.gone && consumer.activity == LocalConsumer.Activity.REFUSED) {
                        consumer.activity = LocalConsumer.Activity.BUSY;
                        after.wake(consumer);
                    }
                    return true;
                });
    }

    public void pause(boolean paused) {
        with(
                (s, after) -> {
                    s.paused = paused;
                    groups.all().forEach(group -> group.consumers.forEach(LocalConsumer::ready));
                    s.wakeAll(after);
                    return true;
                });
        save();
    }

    /** Ends deliveries and sending; what is held stays in the store. */
    public void close() {
        closed = true;
        with(
                (s, after) -> {
                    s.paused = true;
                    s.alarm.off();
                    return true;
                });
        bindings.clear();
    }

    public boolean isClosed() {
        return closed;
    }

    /** Everyone who consumes at present. */
    public List<LocalConsumer> consumers() {
        return with(
                (s, after) -> groups.all().stream().flatMap(g -> g.consumers.stream()).toList());
    }

    /** How many messages wait or are in flight. */
    public long load() {
        return stock.ledger.messages.taken();
    }

    /** Gives up everything it holds, and returns what the store has of it. */
    public long[] discard() {
        return with(
                (s, after) -> {
                    s.discarded = true;
                    s.ledger.close();
                    Set<Long> refs = new HashSet<>();
                    Predicate<Copy> add = entry -> refs.add(entry.ref) || true;
                    QueueInspector.eachLine(s, line -> line.forEach(add));
                    s.homeless.forEach(add::test);
                    s.absent.forEach(add);
                    s.agenda.allDelayed().forEach(add::test);
                    s.dead.select(dead -> add.test(dead.copy()), Integer.MAX_VALUE);
                    return refs.stream().mapToLong(Long::longValue).toArray();
                });
    }

    private void tick() {
        if (!closed) {
            with(
                    (s, after) -> {
                        s.tick(after);
                        return true;
                    });
        }
    }

    private void carryOut(QueueEffects after, QueueStore.Progress progress) {
        try {
            after.carryOut(hub.store, settings.durability(), progress);
            if (after.changed) {
                save();
            }
            // Told before the next delivery, which is its consequence.
            for (QueueEffects.FailedDelivery setback : after.setbacks()) {
                report(setback);
            }
        } finally {
            after.wakeAll();
        }
    }

    private void report(QueueEffects.FailedDelivery setback) {
        LocalDelivery delivery = setback.delivery();
        MessageContent content;
        try {
            content = delivery.content();
        } catch (MpregException e) {
            LOG.log(
                    Logger.Level.DEBUG,
                    "nothing is told of a message that is unreadable",
                    LogText.of(e));
            return;
        }
        if (setback.error().isEmpty()) {
            hub.events.returned(topics, delivery, content, setback.place());
            return;
        }
        String error = setback.error().get();
        boolean dead = setback.burial().isPresent();
        if (!dead) {
            hub.events.requeued(topics, delivery, content, error, setback.place());
        }
        hub.events.failed(topics, delivery, content, error);
        if (dead && settings.deadLetter()) {
            DeadLetterCause burial = setback.burial().get();
            hub.events.deadLettered(topics, delivery.messageId(), content, burial, setback.place());
        }
    }

    void checkOpen() {
        if (closed) {
            throw MpregRequestException.notFound("queue", name);
        }
    }

    /** Sees to it that the queue can take messages. */
    void admit() {
        checkOpen();
        if (unsaved) {
            // A message may be for a consumer group that the store does not know.
            store();
        }
    }
}
