package io.mpreg.engine.queue.cluster.directory;

import io.mpreg.api.MpregException;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.queue.definition.KnownQueue;
import io.mpreg.engine.queue.host.HostedQueue;
import io.mpreg.engine.queue.live.LiveQueue;
import io.mpreg.engine.queue.spi.NoteLog;
import io.mpreg.engine.queue.spi.client.RecordQueue;
import io.mpreg.engine.queue.state.QueueContents;
import io.mpreg.engine.time.Scheduler;
import io.mpreg.engine.topic.QueueKind;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import io.mpreg.wire.text.LogText;
import java.lang.System.Logger;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Holds back the messages, workflows and transactions of a data folder that is an old copy, until
 * an operator releases them. Nothing tells which of them were finished after the copy was made.
 * Their queues are neither served nor moved, as if this node were still away.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class OldFolder {

    private static final Logger LOG = System.getLogger(OldFolder.class.getName());
    private static final int MAX_NAMED = 5;

    /** The kind of the catalog entries that name the held queues. */
    private static final String KIND = "held-back";

    private final OwnerContext context;
    private final NoteLog notes;
    private final Consumer<String> changed;
    private final long startedAt;
    private final Set<LiveQueue> heldBack = ConcurrentHashMap.newKeySet();

    /** The forwarding queues that rest until the check. Guarded by this after the start. */
    private final List<LiveQueue> unchecked = new ArrayList<>();

    /**
     * The catalog entries of all members. The directory reads them under its lock, where it may not
     * ask the catalog.
     */
    private final Set<Map.Entry<Member, String>> announced = ConcurrentHashMap.newKeySet();

    private final CompletableFuture<Void> checked = new CompletableFuture<>();
    private volatile CompletableFuture<Void> released = new CompletableFuture<>();

    /** The storing of the hold; null until the folder is found old. */
    private volatile @Nullable CompletableFuture<?> noted;

    /** The time up to which workflows and transactions are held; 0 if nothing is. */
    private volatile long until;

    OldFolder(OwnerContext context, Consumer<String> changed) {
        this.context = context;
        this.changed = changed;
        this.notes =
                new NoteLog(context.host().own()::takeNotes, context.shared().store, "old-folder");
        this.startedAt = context.shared().platform.clock().millis();
    }

    /** Takes up the hold of an earlier start, and awaits the members' verdict. */
    void start() {
        context.cluster()
                .catalog()
                .watch(KIND, (member, key, value) -> note(member, key, value != null));
        List<byte[]> stored = notes.recover();
        if (!stored.isEmpty()) {
            BinaryReader last = BinaryReader.record(stored.get(stored.size() - 1));
            until = last.fixed();
            Set<String> keys = Set.copyOf(last.list(BinaryReader::text));
            holdBack(queue -> keys.contains(key(queue)));
        }
        for (LiveQueue queue : context.host().own().all()) {
            queue.records()
                    .ifPresent(table -> table.quarantineBy(since -> quarantineOf(queue, since)));
        }
        context.registry().awaitOnOldFolder(() -> noted != null && noted.isDone());
        for (LiveQueue queue : context.host().own().all()) {
            if (forwards(queue) && hasOldWork(queue) && !heldBack.contains(queue)) {
                unchecked.add(queue);
                queue.freeze();
            }
        }
        context.registry().onOldFolder(() -> context.workers().execute(this::review));
        context.registry().onCurrent(() -> context.workers().execute(this::review));
        awaitCheck();
    }

    private void awaitCheck() {
        review();
        if (!checked.isDone()) {
            context.workers().after(Scheduler.POLL, this::awaitCheck);
        }
    }

    /** Holds the data back if the folder has been found old. That may be long after the start. */
    public void review() {
        boolean starting = context.registry().isStarting();
        synchronized (this) {
            for (LiveQueue queue : List.copyOf(heldBack)) {
                if (queue.isClosed() && heldBack.remove(queue)) {
                    announce(queue);
                }
            }
            if (noted == null && context.registry().hasOldFolder()) {
                until = startedAt;
                holdBack(this::hasOldWork);
                noted = store(heldBack, until);
            } else if (noted != null && noted.isCompletedExceptionally()) {
                noted = store(heldBack, until);
            }
            if (!starting) {
                unchecked.stream().filter(queue -> !heldBack.contains(queue)).forEach(this::thaw);
                unchecked.clear();
            }
        }
        if (!starting) {
            checked.complete(null);
        }
    }

    /*
     * The node may run on an outdated copy of its data folder. Returns whether serving this queue
     * could then repeat work that was done after the copy was made. That is true even for an empty
     * stream, which would assign offsets again that it has assigned since then.
     */
    private boolean hasOldWork(LiveQueue queue) {
        if (queue.records().isPresent()) {
            return queue.recordDepth() > 0;
        }
        return (forwards(queue) || QueueKind.of(queue.name()).isSaved())
                && (queue.stream().isPresent()
                        || queue.call(state -> QueueContents.hasSince(state, Long.MIN_VALUE)));
    }

    private static boolean forwards(LiveQueue queue) {
        return QueueKind.of(queue.name()).isInTransit();
    }

    private void thaw(LiveQueue queue) {
        queue.writer().refuseBecause(null);
        try {
            queue.stay();
        } catch (MpregException e) {
            LOG.log(
                    Logger.Level.DEBUG,
                    "the queue runs, and its next change saves its definition",
                    e);
        }
    }

    private void holdBack(Predicate<LiveQueue> chosen) {
        for (LiveQueue queue : context.host().own().all()) {
            if (chosen.test(queue) && heldBack.add(queue)) {
                if (delivers(queue)) {
                    queue.freeze();
                    queue.writer().refuseBecause(reason());
                }
                announce(queue);
            }
        }
        if (!heldBack.isEmpty()) {
            LOG.log(
                    Logger.Level.WARNING,
                    "{0} queues, such as {1}, are {2}",
                    heldBack.size(),
                    LogText.of(names().stream().limit(MAX_NAMED).toList().toString()),
                    reason());
        }
    }

    private void announce(LiveQueue queue) {
        context.cluster().catalog().names(KIND).accept(key(queue), heldBack.contains(queue));
        note(context.cluster().self(), key(queue), heldBack.contains(queue));
    }

    private void note(Member member, String key, boolean isHeldBack) {
        if (isHeldBack) {
            announced.add(Map.entry(member, key));
        } else {
            announced.remove(Map.entry(member, key));
        }
        changed.accept(key.substring(key.indexOf(' ') + 1));
    }

    /** Returns whether a member holds a queue back. */
    boolean isHeldBackBy(Member owner, KnownQueue queue) {
        return queue.ids().stream()
                .anyMatch(id -> announced.contains(Map.entry(owner, key(id, queue.name()))));
    }

    boolean holdsBackAny(Member member) {
        return announced.stream().anyMatch(entry -> entry.getKey().equals(member));
    }

    private static boolean delivers(LiveQueue queue) {
        return queue.records().isEmpty() && !queue.definition().isInTransit();
    }

    private CompletableFuture<?> store(Set<LiveQueue> queues, long time) {
        return notes.replaceWith(
                BinaryWriter.record(
                        out -> out.fixed(time).texts(queues.stream().map(this::key).toList())));
    }

    /*
     * The key includes the queue's id, so that it does not match a later queue with the same name.
     */
    private String key(LiveQueue queue) {
        return key(new HostedQueue(context.here(), queue).id(), queue.name());
    }

    private static String key(long id, String name) {
        return id + " " + name;
    }

    private Optional<RecordQueue.Quarantine> quarantineOf(LiveQueue queue, long since) {
        CompletableFuture<Void> end = released;
        if (!checked.isDone() && since < startedAt) {
            return Optional.of(new RecordQueue.Quarantine(Optional.empty(), checked));
        }
        return since < until && heldBack.contains(queue)
                ? Optional.of(new RecordQueue.Quarantine(Optional.of("it is " + reason()), end))
                : Optional.empty();
    }

    /**
     * Returns whether this node's queue of a name is held back. One that has been deleted since is
     * not.
     */
    public boolean isHeldBack(String name) {
        LiveQueue queue = heldBack.isEmpty() ? null : context.host().own().find(name);
        return queue != null
                && heldBack.contains(queue)
                && !context.registry().isDeleted(new HostedQueue(context.here(), queue).id());
    }

    /** Waits until the members have judged the folder, or none has answered in time. */
    public void awaitVerdict() {
        context.awaitDone(checked, context.settings().ownerWait());
    }

    /** Returns the reason for which work that began at a time is held back. */
    public Optional<String> whyHeldBack(long since) {
        return since < until ? Optional.of(reason()) : Optional.empty();
    }

    /** Returns the queues that are held back, sorted. */
    public List<String> names() {
        return heldBack.stream().map(LiveQueue::name).filter(this::isHeldBack).sorted().toList();
    }

    /** Returns the words that follow "it is" for what is held back. */
    public String reason() {
        return reason(context.cluster().self().node());
    }

    static String reason(String node) {
        return "held back, because node '"
                + node
                + "' has started from an old copy of its data folder. 'mpreg node resume "
                + node
                + "' goes on with it, and repeats what was finished since; to discard it, stop the node in order and move its folder 'queues' away";
    }

    /** Ends the hold. It blocks. */
    public void release() {
        if (until == 0) {
            return;
        }
        context.cluster().await(store(Set.of(), 0));
        CompletableFuture<Void> end;
        synchronized (this) {
            for (LiveQueue queue : List.copyOf(heldBack)) {
                heldBack.remove(queue);
                if (delivers(queue)) {
                    thaw(queue);
                }
                announce(queue);
            }
            until = 0;
            end = released;
            released = new CompletableFuture<>();
        }
        end.complete(null);
    }
}
