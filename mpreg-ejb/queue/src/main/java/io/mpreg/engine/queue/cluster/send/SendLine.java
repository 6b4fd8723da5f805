package io.mpreg.engine.queue.cluster.send;

import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.queue.temporary.TemporaryQueue;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.queue.cluster.directory.OwnerCodec;
import io.mpreg.engine.queue.cluster.directory.OwnerContext;
import io.mpreg.engine.queue.cluster.directory.QueueLocation;
import io.mpreg.engine.queue.host.TemporaryQueues;
import io.mpreg.engine.queue.live.QueueSend;
import io.mpreg.engine.time.Deadlines;
import io.mpreg.engine.time.Scheduler;
import io.mpreg.engine.time.SerialLoop;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The open sends of this node to one queue, in order. Several batches are under way at a time. At
 * the first send that the owner does not take, the line holds until all batches are answered, and
 * then repeats from the oldest, at whichever node owns the queue by then.
 *
 * <p><b>Threads.</b> Any thread adds; all else happens in the steps of one loop.
 */
final class SendLine {

    private final ForwardedSends sends;
    private final OwnerContext context;
    private final String queue;
    private final SerialLoop.Step loop;

    // Guarded by this.
    private final List<OpenSend> added = new ArrayList<>();
    private boolean retired;

    private final ArrayDeque<OpenSend> waiting = new ArrayDeque<>();
    private final ArrayDeque<Flight> flights = new ArrayDeque<>();
    private final SendWindow window = new SendWindow();
    private final ArrayDeque<OpenSend> repeats = new ArrayDeque<>(0);
    private @Nullable CompletableFuture<Boolean> creation;

    /** The addressee of the present epoch. */
    private @Nullable Member owner;

    private long epoch;
    private long sequence;
    private long resumeAt = Long.MIN_VALUE;

    private record Flight(
            List<OpenSend> sends, long bytes, CompletableFuture<List<SendOutcome>> outcomes) {}

    SendLine(ForwardedSends sends, OwnerContext context, String queue) {
        this.sends = sends;
        this.context = context;
        this.queue = queue;
        this.loop = context.workers().loop().step(this::step);
    }

    /** Adds a send; returns false if the line has ended. */
    boolean add(OpenSend send) {
        synchronized (this) {
            if (retired) {
                return false;
            }
            added.add(send);
        }
        loop.wake();
        return true;
    }

    SerialLoop.Step loop() {
        return loop;
    }

    private void step() {
        QueueLocation location = sends.directory.locate(queue);
        collect(sends.isClosed() || location.supersedes(owner));
        synchronized (this) {
            if (!added.isEmpty()) {
                waiting.addAll(added);
                added.clear();
            }
            if (waiting.isEmpty() && flights.isEmpty()) {
                retired = true;
                sends.retire(queue, this);
                return;
            }
        }
        if (repeats.isEmpty() && created()) {
            while (!waiting.isEmpty() && advance(sends.directory.locate(queue))) {
                // advance() does the work: it sends a batch, or fails or parks the oldest send.
            }
        }
        if (flights.isEmpty()) {
            if (waiting.isEmpty()) {
                loop.wake();
            } else {
                loop.wakeAfter(Scheduler.POLL);
            }
        }
    }

    /** Handles the answered batches, or all batches if their answers are of no more use. */
    private void collect(boolean abandon) {
        while (!flights.isEmpty() && (abandon || flights.element().outcomes.isDone())) {
            Flight flight = flights.remove();
            window.answered(flight.sends.size(), flight.bytes);
            List<SendOutcome> outcomes =
                    flight.outcomes.getNow(
                            Collections.nCopies(flight.sends.size(), SendOutcome.UNKNOWN));
            sends.inFlight.addAndGet(-outcomes.size());
            // The threads of the senders are woken once for the batch.
            context.shared()
                    .batches
                    .during(
                            () -> {
                                for (int i = 0; i < outcomes.size(); i++) {
                                    settle(flight.sends.get(i), outcomes.get(i));
                                }
                            });
        }
        if (flights.isEmpty() && !repeats.isEmpty()) {
            sends.repeated.add(repeats.size());
            while (!repeats.isEmpty()) {
                waiting.addFirst(repeats.removeLast());
            }
            owner = null;
            resumeAt = Deadlines.after(context.now(), Scheduler.POLL);
        }
    }

    private void settle(OpenSend send, SendOutcome outcome) {
        if (outcome.receipt() != null) {
            sends.confirm(send, outcome.receipt());
        } else if (outcome.refusal() != null) {
            sends.fail(send, outcome.refusal());
        } else {
            send.uncertain |= outcome.uncertain();
            repeats.add(send);
        }
    }

    /**
     * Returns whether no creation is under way. A failed one fails the waiting sends of its sender.
     */
    private boolean created() {
        if (creation != null && (creation.isDone() || sends.isClosed())) {
            MpregException failure = OwnerCodec.failureOf(creation);
            creation = null;
            SendOptions asked = waiting.element().options;
            while (failure != null
                    && !waiting.isEmpty()
                    && waiting.element().options.equals(asked)) {
                sends.fail(waiting.remove(), failure);
            }
        }
        return creation == null;
    }

    /** Acts on the oldest waiting send; returns false if it has to wait. */
    private boolean advance(QueueLocation location) {
        OpenSend oldest = waiting.element();
        Member to = location.owner();
        if (!flights.isEmpty()) {
            return to != null
                    && to.equals(owner)
                    && window.isOpen(context.now())
                    && sends.allowsMoreInFlight()
                    && launch(to);
        }
        // A temporary queue never returns. Report its end even if the send is overdue, because a
        // timeout would invite a useless retry.
        if (location.state() == QueueLocation.State.ABSENT && TemporaryQueue.isTemporary(queue)) {
            sends.fail(waiting.remove(), TemporaryQueues.ended(queue));
            return true;
        }
        boolean overdue =
                sends.isClosed()
                        || location.isOverdue(context.now() - oldest.since, context.settings());
        boolean behind = sends.parking.isAhead(queue) && parks(oldest);
        if (!overdue
                && to == null
                && oldest.options.creates()
                && sends.directory.mayCreate(queue)) {
            creation = loop.wakeWhen(sends.creation.createFor(queue, oldest.options.sender()));
            return false;
        }
        if (!overdue
                && location.state() == QueueLocation.State.ABSENT
                && !oldest.options.creates()) {
            sends.fail(waiting.remove(), MpregRequestException.notFound("queue", queue));
            return true;
        }
        if (parks(oldest) && (overdue || (behind && !sends.parking.isAlmostThrough(queue)))) {
            sends.park(queue, waiting.remove());
            return true;
        }
        // 'owner' is the node that got the last batch; it is null before the first batch and after
        // sends were put back for a retry. If that node still has the queue, an overdue send has
        // only waited behind slow batches, and is still sent. Otherwise, or if this node is
        // stopping, it fails.
        if (overdue && (sends.isClosed() || to == null || !to.equals(owner))) {
            sends.refused.increment();
            sends.fail(waiting.remove(), location.refusal(queue, oldest.uncertain));
            return true;
        }
        Optional<MpregException> full = commitAhead(oldest).flatMap(ParkedMessages::refusal);
        if (to != null && full.isPresent()) {
            sends.refused.increment();
            sends.fail(waiting.remove(), full.get());
            return true;
        }
        return to != null && !behind && context.now() >= resumeAt && launch(to);
    }

    /*
     * Returns the parked commit for which a send waits, or with which it is refused. An uncertain
     * send may be stored already, and other receivers have the message of a copy, so these go on if
     * the queue is full.
     */
    private Optional<ParkedMessages> commitAhead(OpenSend send) {
        boolean refusable = !send.uncertain && !send.options.admitted() && !send.send.additional();
        return sends.parking
                .commitAhead(queue)
                .filter(
                        parked ->
                                send.send.terms().guarantee() != Guarantee.FIRE_AND_FORGET
                                        && (refusable || parked.refusal().isEmpty()));
    }

    private boolean parks(OpenSend send) {
        return send.send.terms().guarantee() != Guarantee.FIRE_AND_FORGET
                && (send.options.park()
                        || context.settings().parks(queue)
                        || (send.options.admitted() && parksCopy(send.send)));
    }

    /* A failure would make the sender repeat its whole fan-out. But a confirmed message for a replicated queue must be on a majority, and a parked message of a series would count as a duplicate once another node has sent the next one. */
    private boolean parksCopy(QueueSend copy) {
        QueueLocation location = sends.directory.locate(queue);
        return copy.terms().seriesKey(copy.id()) == null
                && (location.state() == QueueLocation.State.AWAY
                        || (location.owner() != null
                                && !location.replicated()
                                && sends.parking.isAhead(queue)));
    }

    /** Sends the next batch; returns false if the oldest send must stay behind parked ones. */
    private boolean launch(Member to) {
        boolean parkedAhead = sends.parking.isAhead(queue);
        List<OpenSend> batch = new ArrayList<>();
        List<SendBatch.Item> items = new ArrayList<>();
        long bytes = 0;
        while (!waiting.isEmpty()
                && batch.size() < SendBatch.MAX_ITEMS
                && bytes < SendBatch.FULL_BYTES
                && !(parkedAhead
                        && (parks(waiting.element())
                                || commitAhead(waiting.element()).isPresent()))) {
            OpenSend next = waiting.remove();
            batch.add(next);
            items.add(next.item(true));
            bytes += next.bytes;
        }
        if (batch.isEmpty()) {
            return false;
        }
        if (!to.equals(owner)) {
            owner = to;
            epoch = sends.epochs.incrementAndGet();
            sequence = 0;
        }
        sends.inFlight.addAndGet(batch.size());
        window.launched(batch.size(), bytes, context.now());
        flights.add(
                new Flight(
                        batch,
                        bytes,
                        loop.wakeWhen(
                                sends.carrier.send(
                                        to,
                                        new SendBatch(queue, epoch, sequence++, false, items)))));
        return true;
    }
}
