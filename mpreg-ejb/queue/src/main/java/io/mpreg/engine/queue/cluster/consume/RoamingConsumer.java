package io.mpreg.engine.queue.cluster.consume;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.stream.StreamStart;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.queue.cluster.consume.AttachmentLifecycle.Event;
import io.mpreg.engine.queue.cluster.consume.AttachmentLifecycle.State;
import io.mpreg.engine.queue.cluster.directory.OwnerCodec;
import io.mpreg.engine.queue.cluster.directory.OwnerContext;
import io.mpreg.engine.queue.cluster.directory.QueueLocation;
import io.mpreg.engine.queue.live.LiveQueue;
import io.mpreg.engine.queue.live.QueueArguments;
import io.mpreg.engine.queue.spi.ConsumerSharing;
import io.mpreg.engine.queue.spi.client.ConsumerEnd;
import io.mpreg.engine.queue.spi.client.DeliverySink;
import io.mpreg.engine.queue.spi.client.LeaseSink;
import io.mpreg.engine.queue.spi.client.NodeConsumer;
import io.mpreg.engine.queue.spi.client.NodeDelivery;
import io.mpreg.engine.queue.spi.client.PullGrant;
import io.mpreg.engine.queue.state.ConsumerState.Seat;
import io.mpreg.engine.time.Deadlines;
import io.mpreg.engine.time.SerialLoop;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * A consumer that attaches to the owner of its queue, and again whenever the owner changes or
 * returns. It brings its {@link Seat} along. It ends when it is closed, when the queue is deleted,
 * when another consumer has displaced it, or when an owner or an operator sends it away.
 *
 * <p><b>Threads.</b> Thread-safe. One loop attaches.
 */
public final class RoamingConsumer implements NodeConsumer {
    private static final Duration POLL = Duration.ofMillis(100);
    private static final Set<String> OPTIONS = Set.of("from", "selector", "keyAffinity");
    private static final Duration GOODBYE = Duration.ofSeconds(2);

    /** The consumer's identity in the cluster. */
    final String key;

    private final RoamingConsumers all;
    private final OwnerContext context;
    private final ConsumerRequest request;
    private final AttachmentLifecycle life = new AttachmentLifecycle();
    private final SerialLoop.Step loop;

    /** Keeps the deliveries of two owners from reaching the listener at once. */
    private final ReentrantLock listening = new ReentrantLock();

    private final CompletableFuture<Boolean> started = new CompletableFuture<>();
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private final long since;
    private long existedAt;

    /** The latest grant of a pull consumer. */
    private volatile @Nullable RoamingGrant grant;

    private volatile boolean truncated;

    /** The time of the request that an owner has first accepted, or else of the last request. */
    private long seatedAt;

    // Guarded by this.
    private @Nullable Member approached;
    private long rank;
    private Optional<StreamStart> start = Optional.empty();

    RoamingConsumer(
            RoamingConsumers all, OwnerContext context, ConsumerRequest request, String key) {
        this.key = key;
        this.all = all;
        this.context = context;
        this.request =
                request.client().seat().sharing() == ConsumerSharing.ORDINARY
                        ? request
                        : spending(request);
        this.loop = context.workers().loop().step(this::step);
        this.since = context.now();
        this.existedAt = since;
    }

    /*
     * Counts each delivery against the subscriber's credit, so that after a change of owner the new
     * one gets only the remaining credit.
     */
    private ConsumerRequest spending(ConsumerRequest given) {
        return new ConsumerRequest(
                given.spec(),
                given.id(),
                given.client(),
                given.type(),
                delivery -> {
                    life.spend();
                    given.listener().onDelivery(delivery);
                });
    }

    /**
     * Attaches for the first time, or throws the refusal. A consumer that is not exclusive also
     * starts while the queue has no owner.
     */
    void begin() {
        loop.wakeHere();
        context.await(started);
    }

    void wake() {
        loop.wake();
    }

    @Override
    public String id() {
        return request.id();
    }

    @Override
    public void noteGap() {
        truncated = true;
    }

    @Override
    public boolean truncated() {
        return truncated;
    }

    @Override
    public String queue() {
        return request.spec().queue();
    }

    @Override
    public CompletionStage<Void> ended() {
        return ended;
    }

    @Override
    public synchronized Optional<StreamStart> start() {
        return start;
    }

    public boolean isGone() {
        return life.state() == State.ENDED;
    }

    private boolean wantsOwner() {
        State state = life.state();
        return state == State.SEEKING || state == State.ATTACHED;
    }

    /**
     * Returns whether a new owner has to wait for this consumer: an owner has accepted it, or
     * another one may be doing so.
     */
    synchronized boolean isExpectedAt(Member owner) {
        return wantsOwner() && (rank > 0 || (approached != null && !approached.equals(owner)));
    }

    @Override
    public void request(int deliveries) {
        QueueArguments.atLeastOne("n", deliveries);
        life.request(deliveries);
    }

    @Override
    public boolean isDistant() {
        return life.present() instanceof RemoteAttachment;
    }

    @Override
    public CompletionStage<Boolean> readAhead(int deliveries) {
        OwnerAttachment at = life.present();
        return at == null ? CompletableFuture.completedFuture(false) : at.readAhead(deliveries);
    }

    @Override
    public PullGrant grant(int max) {
        RoamingGrant made = new RoamingGrant(max, context, this::wake);
        // A grant is a pull request for up to max deliveries. Set the field before passing the
        // grant to the queue's owner. If the attachment to the owner is lost in between, the
        // supervising loop then finds the grant and ends it, so the caller does not wait for ever.
        grant = made;
        if (!made.place(life.present())) {
            wake();
        }
        return made;
    }

    @Override
    public void end(ConsumerEnd how) {
        OwnerAttachment at = leave();
        CompletableFuture<?> known = at == null ? started : at.end(how);
        started.completeExceptionally(OwnerContext.stopping());
        if (!(at instanceof OwnerAttachment.Here)) {
            awaitListener();
        }
        if (how == ConsumerEnd.CLOSED) {
            context.awaitDone(known, GOODBYE);
        }
        ended.complete(null);
    }

    @Override
    public void disconnect(MpregException why) {
        OwnerAttachment at = leave();
        CompletableFuture<?> known = at == null ? started : at.end(ConsumerEnd.LOST);
        fail(why);
        context.awaitDone(known, GOODBYE);
    }

    /** Detaches for a replacement, or attaches again because that was refused. */
    void suspend(boolean value) {
        life.fire(value ? Event.SUSPEND : Event.RESUME);
        wake();
    }

    private @Nullable OwnerAttachment leave() {
        all.remove(this);
        return life.fire(Event.END);
    }

    private void awaitListener() {
        try {
            if (listening.tryLock(
                    Deadlines.millis(context.shared().settings.quietTime()),
                    TimeUnit.MILLISECONDS)) {
                listening.unlock();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void step() {
        OwnerAttachment at = life.present();
        if (!wantsOwner()) {
            return;
        }
        QueueLocation location = all.directory.locate(queue());
        if (at != null || location.state() != QueueLocation.State.ABSENT) {
            existedAt = context.now();
        }
        try {
            if (at == null) {
                seek(location);
            } else {
                supervise(at, location);
            }
        } catch (MpregException e) {
            refused(e);
        }
        RoamingGrant open = grant;
        if (open != null && wantsOwner() && open.supervise(life.present(), location, queue())) {
            loop.wakeAfter(POLL);
        }
    }

    private void supervise(OwnerAttachment at, QueueLocation location) {
        // Ahead of the acceptance, the owner sends the consumer's rank (its place in the order
        // of the queue's consumers) and, for a stream, the start offset. So read the acceptance
        // first, and let note() copy the two values afterwards. In the other order, the consumer
        // could count as started without its rank and start offset.
        boolean accepted = at.isAccepted();
        note(at);
        if (accepted) {
            started.complete(true);
        }
        // Keep the attachment to the queue's owner unless it has ended or another owner has taken
        // over. If this node is the owner, only the first test is needed: a node that loses the
        // leadership of a queue ends its local attachments itself.
        if (!at.ended().isDone()
                && (at instanceof OwnerAttachment.Here || !location.supersedes(at.owner()))) {
            return;
        }
        life.fire(Event.LOSE);
        MpregException failure = OwnerCodec.failureOf(at.ended());
        if (failure == null) {
            at.end(ConsumerEnd.LOST);
            wake();
        } else if (at.isAccepted() && failure.code() != ErrorCode.UNAVAILABLE) {
            fail(failure);
        } else {
            refused(failure);
        }
    }

    private void seek(QueueLocation location) {
        boolean first = !started.isDone();
        Member owner = location.owner();
        if (location.state() == QueueLocation.State.ABSENT) {
            if (first || location.isOverdue(context.now() - existedAt, context.settings())) {
                fail(MpregRequestException.notFound("queue", queue()));
                return;
            }
        } else if (first && location.isOverdue(context.now() - since, context.settings())) {
            if (request.spec().exclusive()) {
                fail(location.refusal(queue(), false));
                return;
            }
            started.complete(true);
        }
        if (owner == null) {
            loop.wakeAfter(POLL);
        } else if (context.isSelf(owner)) {
            attachHere(owner);
        } else {
            RemoteAttachment remote = all.attachment(owner, request, listening);
            CompletableFuture<Boolean> answer = remote.attach(approach(owner));
            adopt(remote);
            loop.wakeWhen(answer);
        }
    }

    private synchronized Seat approach(Member owner) {
        approached = owner;
        if (rank == 0) {
            seatedAt = context.now();
        }
        Seat first = request.client().seat();
        return new Seat(key, rank, context.now() - seatedAt, first.sharing(), first.setsAside());
    }

    private synchronized void note(OwnerAttachment at) {
        if (at.rank() > 0) {
            rank = at.rank();
        }
        if (start.isEmpty()) {
            start = at.start();
        }
    }

    private void attachHere(Member self) {
        LiveQueue queue = all.directory.pin(queue());
        if (queue == null) {
            loop.wakeAfter(POLL);
            return;
        }
        try {
            adopt(
                    new OwnerAttachment.Here(
                            self,
                            queue.attach(
                                    request.spec(),
                                    id(),
                                    request.client().at(approach(self)),
                                    request.type(),
                                    new OneAtATime())));
        } finally {
            queue.unpin();
        }
        started.complete(true);
    }

    /** The listener at a queue of this node. */
    private final class OneAtATime implements DeliverySink<NodeDelivery> {
        @Override
        public void onDelivery(NodeDelivery delivery) throws Exception {
            listening.lock();
            try {
                request.listener().onDelivery(delivery);
            } finally {
                listening.unlock();
            }
        }

        @Override
        public Optional<LeaseSink> leases() {
            return request.listener().leases().map(this::locking);
        }

        private LeaseSink locking(LeaseSink sink) {
            return new LeaseSink(
                    sink.maxFrame(),
                    (lease, frame) -> {
                        listening.lock();
                        try {
                            sink.receiver().accept(lease, frame);
                        } finally {
                            listening.unlock();
                        }
                    });
        }
    }

    private void adopt(OwnerAttachment at) {
        note(at);
        life.attach(at);
        loop.wakeWhen(at.ended());
    }

    private void refused(MpregException why) {
        if (started.isDone() && why.code() == ErrorCode.CONFLICT) {
            fail(displaced(why));
            return;
        }
        boolean passing =
                why.code() == ErrorCode.UNAVAILABLE
                        || why.code() == ErrorCode.NOT_FOUND
                        || (started.isDone() && !isFinal(why));
        if (passing) {
            loop.wakeAfter(POLL);
        } else {
            fail(why);
        }
    }

    /*
     * Returns whether a refusal concerns permissions or options. Every owner would refuse likewise,
     * so the consumer ends and does not try again.
     */
    private static boolean isFinal(MpregException why) {
        return why.code() == ErrorCode.FORBIDDEN
                || why.code() == ErrorCode.BAD_SELECTOR
                || OPTIONS.contains(String.valueOf(why.details().get("field")));
    }

    private MpregException displaced(MpregException conflict) {
        Map<String, Object> details = new HashMap<>(conflict.details());
        details.putAll(Map.of("queue", queue(), "consumer", id()));
        return MpregException.of(
                ErrorCode.CONFLICT,
                "consumer '"
                        + id()
                        + "' was displaced while it could not reach its queue: "
                        + conflict.getMessage(),
                details);
    }

    private void fail(MpregException why) {
        leave();
        if (!started.completeExceptionally(why)) {
            request.client().completions().run(() -> ended.completeExceptionally(why));
        }
    }
}
