package io.mpreg.engine.queue.cluster.send;

import io.mpreg.api.Headers;
import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import io.mpreg.api.queue.Dedupe;
import io.mpreg.api.queue.Durability;
import io.mpreg.api.queue.QueueSettings;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.SendReceipt;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.queue.cluster.directory.OwnerContext;
import io.mpreg.engine.queue.cluster.directory.QueueCreation;
import io.mpreg.engine.queue.cluster.directory.QueueDirectory;
import io.mpreg.engine.queue.cluster.directory.QueueLocation;
import io.mpreg.engine.queue.host.HostedQueue;
import io.mpreg.engine.queue.live.LiveQueue;
import io.mpreg.engine.queue.live.QueueArguments;
import io.mpreg.engine.queue.live.QueueSend;
import io.mpreg.engine.queue.spi.DeliveryTerms;
import io.mpreg.engine.queue.spi.MessageContent;
import io.mpreg.engine.queue.spi.OwnerSettings;
import io.mpreg.engine.queue.spi.StoredQueue;
import io.mpreg.engine.queue.spi.client.InheritedSend;
import io.mpreg.engine.queue.state.QueueContents;
import io.mpreg.engine.topic.QueueKind;
import io.mpreg.wire.bin.BinaryWriter;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The messages that wait in this node's store for a queue elsewhere: parked sends, and those of
 * committed transactions. Each such queue has a parking queue here, which is deleted once it is
 * unused.
 *
 * <p><b>Threads.</b> Thread-safe. Its lock guards the creation and deletion of parking queues.
 */
public final class Parking implements ParkedSends {
    /** The header of a parked message that a commit has stored, with the value of {@code since}. */
    static final String COMMIT = "commit";

    private static final String CONTENT_TYPE = "application/vnd.mpreg.parked";
    private static final Duration HAND_OVER_TIME = Duration.ofSeconds(2);

    final OwnerContext context;
    final QueueDirectory directory;
    final QueueCreation creation;
    final SendCarrier carrier;
    private final Map<String, ParkedMessages> byTarget = new ConcurrentHashMap<>();

    Parking(
            OwnerContext context,
            QueueDirectory directory,
            QueueCreation creation,
            SendCarrier carrier) {
        this.context = context;
        this.directory = directory;
        this.creation = creation;
        this.carrier = carrier;
        for (LiveQueue queue : context.host().own().all()) {
            if (QueueKind.of(queue.name()) == QueueKind.PARKED) {
                String target = queue.name().substring(OwnerSettings.PARKED.length());
                byTarget.put(target, new ParkedMessages(this, target, queue));
            }
        }
        directory.watch(
                name -> Optional.ofNullable(byTarget.get(name)).ifPresent(ParkedMessages::wake));
    }

    /**
     * Returns the send of a commit in the form in which a parking queue stores it.
     *
     * @param firstSender the node that may have sent it already
     * @param repeat false if it is a first attempt, which waits for room
     * @param admitted true if even a full queue takes it
     * @param since the start of its transaction; 0 for the row of an outbox, which needs no deposit
     */
    public static QueueSend wrap(
            QueueSend send,
            Optional<String> firstSender,
            boolean repeat,
            boolean admitted,
            long since) {
        return wrap(
                new SendBatch.Item(send, repeat, firstSender, admitted),
                Headers.of(COMMIT, Long.toString(since)));
    }

    private static QueueSend wrap(SendBatch.Item item, Headers marks) {
        Payload bytes =
                new Payload(
                        CONTENT_TYPE,
                        BinaryWriter.record(
                                out -> {
                                    item.write(out);
                                    item.stamp().ifPresent(any -> item.writeStamp(out));
                                }));
        return new QueueSend(
                item.send().id(),
                wrapped(item.send().content(), marks, bytes),
                DeliveryTerms.PLAIN,
                true);
    }

    /** Returns the content of a message that holds another, on the same timeline. */
    static MessageContent wrapped(MessageContent content, Headers marks, Payload bytes) {
        Headers headers =
                content.headers()
                        .correlationId()
                        .map(id -> marks.with(Headers.CORRELATION_ID, id))
                        .orElse(marks);
        return new MessageContent(Optional.empty(), headers, bytes);
    }

    /**
     * Returns the pinned queue of this node's store that takes a transaction's message for a queue:
     * that queue itself, or its parking queue.
     */
    public LiveQueue pinDestination(String target) {
        ParkedMessages parked = byTarget.get(target);
        LiveQueue own = parked != null && parked.size() > 0 ? null : directory.pinOwn(target);
        return own != null ? own : pin(target).queue;
    }

    @Override
    public void forward(Collection<String> targets) {
        Map<ParkedMessages, Long> ends = new LinkedHashMap<>();
        targets.stream()
                .map(byTarget::get)
                .filter(Objects::nonNull)
                .forEach(parked -> ends.put(parked, parked.end()));
        context.awaitDone(
                CompletableFuture.allOf(
                        ends.keySet().stream()
                                .map(ParkedMessages::flush)
                                .toArray(CompletableFuture<?>[]::new)),
                context.settings().ownerWait());
        ends.forEach(ParkedMessages::committed);
    }

    @Override
    public void checkMajority(String target, boolean waits) {
        BooleanSupplier led =
                () -> directory.locate(target).state() != QueueLocation.State.ELECTING;
        if (!led.getAsBoolean()
                && !(waits
                        && context.await(
                                context.workers().until(led, context.settings().ownerWait())))) {
            throw directory.locate(target).refusal(target, false);
        }
    }

    @Override
    public void handOver() {
        byTarget.values().forEach(ParkedMessages::force);
        context.awaitDone(
                context.workers()
                        .until(
                                () ->
                                        byTarget.values().stream()
                                                .noneMatch(ParkedMessages::isForcing),
                                HAND_OVER_TIME),
                HAND_OVER_TIME);
    }

    @Override
    public void checkOwner(String target) {
        QueueLocation location = directory.locate(target);
        if (location.owner() == null && location.state() != QueueLocation.State.ABSENT) {
            throw location.refusal(target, false);
        }
    }

    @Override
    public Map<Ulid, String> unconfirmed(Supplier<Set<Ulid>> all, Supplier<Set<Ulid>> ordered) {
        Map<Ulid, String> found = new HashMap<>();
        byTarget.forEach(
                (target, parked) -> {
                    if (parked.size() > 0) {
                        Set<Ulid> wanted = (mayBeReplicated(target) ? all : ordered).get();
                        if (wanted.isEmpty()) {
                            return;
                        }
                        parked.queue
                                .call(state -> QueueContents.refs(state, wanted))
                                .keySet()
                                .forEach(id -> found.put(id, target));
                    }
                });
        return found;
    }

    @Override
    public Set<Ulid> waiting(String target, Set<Ulid> messages) {
        ParkedMessages parked = byTarget.get(target);
        return parked == null || !mayBeReplicated(target)
                ? Set.of()
                : parked.queue.call(state -> QueueContents.refs(state, messages)).keySet();
    }

    @Override
    public void forceCommits() {
        byTarget.forEach(
                (target, parked) -> {
                    if (parked.hasCommitAhead() && mayBeReplicated(target)) {
                        parked.force();
                    }
                });
    }

    private boolean mayBeReplicated(String target) {
        QueueLocation location = directory.locate(target);
        return location.replicated() || location.state() == QueueLocation.State.UNKNOWN;
    }

    @Override
    public List<String> inherited() {
        return byTarget.entrySet().stream()
                .filter(one -> one.getValue().hasInherited())
                .map(Map.Entry::getKey)
                .filter(this::mayBeReplicated)
                .toList();
    }

    @Override
    public void takeInherited(String target, Consumer<Iterator<InheritedSend>> reader) {
        Optional.ofNullable(byTarget.get(target)).ifPresent(parked -> parked.takeInherited(reader));
    }

    @Override
    public void checkRoom(String target) {
        Optional.ofNullable(byTarget.get(target)).ifPresent(ParkedMessages::checkRoom);
    }

    @Override
    public void checkOrphans(String target) {
        carrier.full.checkOrphans(target);
    }

    /** Throws if the parking queue of a target is full. */
    void checkSpace(String target, QueueSend send) {
        ParkedMessages parked = byTarget.get(target);
        if (parked != null) {
            parked.queue.writer().checkRoom(send);
        }
    }

    @Override
    public void expectAdditional(String target) {
        Optional.ofNullable(byTarget.get(target)).ifPresent(ParkedMessages::expectAdditional);
    }

    private synchronized ParkedMessages pin(String target) {
        ParkedMessages parked = byTarget.get(target);
        if (parked == null) {
            QueueSettings settings =
                    QueueArguments.settings(
                            QueueSpec.builder(target)
                                    .durability(Durability.DISK)
                                    .dedupe(Dedupe.OFF)
                                    .timeToLive(Duration.ZERO)
                                    .build(),
                            context.shared().settings.queue());
            parked =
                    new ParkedMessages(
                            this,
                            target,
                            context.host()
                                    .adopt(
                                            StoredQueue.fresh(
                                                    OwnerSettings.PARKED + target, settings, "")));
            byTarget.put(target, parked);
        }
        parked.pin();
        return parked;
    }

    @Override
    public CompletableFuture<SendReceipt> park(String target, SendBatch.Item item) {
        try {
            return pin(target).add(wrap(item, Headers.NONE));
        } catch (MpregException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    @Override
    public CompletableFuture<List<SendOutcome>> offer(SendBatch batch) {
        String target = batch.queue();
        QueueLocation location = directory.locate(target);
        Member owner = location.owner();
        if (owner == null || isAhead(target)) {
            return CompletableFuture.completedFuture(
                    List.of(
                            location.state() == QueueLocation.State.AWAY
                                    ? new SendOutcome(null, location.refusal(target, false), false)
                                    : SendOutcome.NOT_TAKEN));
        }
        return carrier.send(owner, batch);
    }

    @Override
    public boolean isAhead(String target) {
        ParkedMessages parked = byTarget.get(target);
        return parked != null && parked.isAhead();
    }

    /** Returns the parking queue of a target if it has a commit that no send may overtake. */
    Optional<ParkedMessages> commitAhead(String target) {
        return Optional.ofNullable(byTarget.get(target)).filter(ParkedMessages::hasCommitAhead);
    }

    /** Returns whether later sends had better wait than be parked too, so that the parking ends. */
    boolean isAlmostThrough(String target) {
        ParkedMessages parked = byTarget.get(target);
        return parked == null || parked.isAlmostThrough();
    }

    long size() {
        return byTarget.values().stream().mapToLong(ParkedMessages::size).sum();
    }

    synchronized void tidy() {
        byTarget.forEach(
                (target, parked) -> {
                    if (parked.isUnused()) {
                        byTarget.remove(target);
                        parked.queue.close();
                        context.host().remove(new HostedQueue(context.here(), parked.queue));
                    } else {
                        parked.wake();
                    }
                });
    }
}
