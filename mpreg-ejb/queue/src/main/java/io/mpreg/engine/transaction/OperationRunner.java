package io.mpreg.engine.transaction;

import io.mpreg.api.Correlation;
import io.mpreg.api.ErrorCode;
import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.edition.Edition;
import io.mpreg.api.queue.Durability;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.SendStrategy;
import io.mpreg.api.queue.temporary.TemporaryQueue;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.transaction.Acknowledgement;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.api.transaction.EarlyOperations;
import io.mpreg.engine.gate.Action;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.gate.PrincipalHeader;
import io.mpreg.engine.queue.DeferredSends;
import io.mpreg.engine.queue.spi.client.PublicationProgress;
import io.mpreg.wire.name.SegmentMatcher;
import io.mpreg.wire.name.TopicGrammar;
import io.mpreg.wire.transaction.DeferredCall;
import io.mpreg.wire.transaction.EarlyDeclaration;
import io.mpreg.wire.transaction.RefusalKind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * Admits operations and carries them out in two phases. {@link #store} invalidates and fills the
 * queues atomically; {@link #dispatch} then publishes and submits, one operation at a time.
 *
 * <p><b>Threads.</b> Thread-safe. Every method may block.
 */
final class OperationRunner {
    private static final int MAX_NAME = 512;
    private final DeferredSends queues;
    private final OperationTargets targets;
    private final Function<Caller, ClientContext> contexts;

    OperationRunner(
            DeferredSends queues,
            OperationTargets targets,
            Function<Caller, ClientContext> contexts) {
        this.queues = queues;
        this.targets = targets;
        this.contexts = contexts;
    }

    /** Returns whether an operation has a second phase. */
    static boolean isDispatched(DeferredOperation operation) {
        return (operation instanceof DeferredOperation.Publish
                        && EarlyDeclaration.in(operation).isEmpty())
                || operation instanceof DeferredOperation.Call;
    }

    /** Returns whether all that an operation does is part of the first phase's atomic write. */
    static boolean isSend(DeferredOperation operation) {
        return operation instanceof DeferredOperation.Send
                || operation instanceof DeferredOperation.SendVia;
    }

    /** Returns whether the check of an operation needs the cluster's queues and bindings. */
    static boolean isRouted(DeferredOperation operation) {
        return isSend(operation) || operation instanceof DeferredOperation.Publish;
    }

    /** Returns whether this node can route a message without a wait. */
    boolean knowsAll() {
        return queues.knowsAll();
    }

    /** Checks an operation without keeping capacity or advancing a rotation of queues. */
    void check(Caller sender, DeferredOperation operation) {
        if (operation instanceof DeferredOperation.SendVia routed
                && strategy(routed) != SendStrategy.FANOUT_ALL) {
            bound(sender, routed);
        } else {
            admit(sender, operation, false).release();
        }
    }

    /**
     * Checks a send's times by the edition of its own client. The later steps have only the caller,
     * and refuse nothing for them.
     */
    void checkTimes(ClientContext client, DeferredOperation operation, Edition edition) {
        if (operation instanceof DeferredOperation.Send send) {
            queues.checkTimes(client, send.queue(), send.message(), edition);
        }
    }

    /** Checks an acknowledgement. Its queue checks later that the sender has got the delivery. */
    void check(Caller sender, Acknowledgement acknowledgement) {
        int longest =
                Math.max(acknowledgement.queue().length(), acknowledgement.delivery().length());
        if (longest > MAX_NAME) {
            throw MpregRequestException.field(
                    "acknowledgements",
                    "a queue or delivery has "
                            + longest
                            + " characters; give those of a delivery, which have at most "
                            + MAX_NAME);
        }
        Permissions permissions = context(sender).permissions();
        if (TemporaryQueue.isTemporary(acknowledgement.queue())) {
            permissions.authorizeTemporary(Action.CONSUME, acknowledgement.queue());
        } else if (!permissions.allowsAny(Action.CONSUME)) {
            permissions.authorize(Action.CONSUME, acknowledgement.queue());
        }
    }

    ClientContext context(Caller sender) {
        return contexts.apply(sender);
    }

    /** Returns whether some operations include a guaranteed publication. */
    static boolean hasGuaranteed(Collection<? extends DeferredOperation> operations) {
        return operations.stream().anyMatch(OperationRunner::isGuaranteed);
    }

    private static boolean isGuaranteed(DeferredOperation operation) {
        return operation instanceof DeferredOperation.Publish publish
                && publish.publication().guarantee() != Guarantee.FIRE_AND_FORGET;
    }

    /**
     * Checks an operation, chooses its queues and takes their capacity.
     *
     * @param besideGuaranteed true if its first phase has a guaranteed publication. A plain one
     *     then reaches the names in that phase too, so that it is not overtaken
     */
    AdmittedOperation admit(Caller sender, DeferredOperation given, boolean besideGuaranteed) {
        ClientContext context = contexts.apply(sender);
        DeferredOperation operation = stamped(sender, given);
        List<DeferredSends.Reservation> sends = new ArrayList<>(1);
        try {
            switch (operation.kind()) {
                case SEND ->
                        sends.add(
                                queues.reserve(
                                        context,
                                        operation.target(),
                                        ((DeferredOperation.Send) operation).message()));
                case SEND_VIA -> {
                    var routed = (DeferredOperation.SendVia) operation;
                    for (String queue : queues.route(context, routed.message(), strategy(routed))) {
                        sends.add(
                                queues.reserveCopy(
                                        queue, message(queue, operation), fansOut(operation)));
                    }
                }
                case PUBLISH -> {
                    for (String queue : receivers(context, operation, false, besideGuaranteed)) {
                        sends.add(
                                queues.reserveCopy(
                                        queue, message(queue, operation), fansOut(operation)));
                    }
                }
                case INVALIDATE -> targets.check(context, (DeferredOperation.Invalidate) operation);
                case CALL ->
                        targets.check(
                                context, DeferredCall.request((DeferredOperation.Call) operation));
            }
        } catch (RuntimeException e) {
            sends.forEach(DeferredSends.Reservation::release);
            throw e;
        }
        return new AdmittedOperation(operation, sends);
    }

    /** Checks a publication, and returns the queues of its first phase. */
    private List<String> receivers(
            ClientContext context,
            DeferredOperation publish,
            boolean committed,
            boolean besideGuaranteed) {
        boolean withNames = besideGuaranteed || isGuaranteed(publish);
        return targets
                .check(context, ((DeferredOperation.Publish) publish).publication(), committed)
                .stream()
                .filter(queue -> withNames || !PublicationProgress.isName(queue))
                .toList();
    }

    /** Checks an early operation as far as a node can that does not know its cluster. */
    AdmittedOperation admitEarly(Caller sender, DeferredOperation marked) {
        ClientContext context = contexts.apply(sender);
        DeferredOperation operation = stamped(sender, marked);
        EarlyOperations.created(operation);
        EarlyOperations.boundPatterns(operation).forEach(TopicGrammar::checkPattern);
        if (operation instanceof DeferredOperation.Send send) {
            queues.checkEarly(context, send.queue(), send.message());
        } else if (operation instanceof DeferredOperation.SendVia routed) {
            queues.checkEarly(context, routed.message());
        } else {
            targets.checkEarly(context, ((DeferredOperation.Publish) operation).publication());
        }
        return new AdmittedOperation(operation, List.of());
    }

    /**
     * Returns an operation without its early mark, and creates the queue that the mark asks for.
     */
    DeferredOperation unmarked(Caller sender, DeferredOperation operation) {
        if (operation instanceof DeferredOperation.Send send) {
            EarlyOperations.created(send)
                    .ifPresent(type -> queues.create(contexts.apply(sender), send.queue(), type));
        }
        return EarlyOperations.unmarked(operation);
    }

    /**
     * Chooses the queues of an early operation that has committed, and takes their capacity even
     * beyond the limits. Returns empty if the node cannot tell them yet.
     *
     * @param refused receives a send by topic that can never succeed
     */
    Optional<AdmittedOperation> route(
            Caller sender,
            DeferredOperation marked,
            BiConsumer<DeferredOperation, MpregException> refused) {
        boolean namesItsQueue = marked instanceof DeferredOperation.Send;
        if (!namesItsQueue && !queues.knowsAll()) {
            return Optional.empty();
        }
        List<String> names;
        try {
            names = destinations(contexts.apply(sender), unmarked(sender, marked));
            if (names.isEmpty() && expectsBinding(marked)) {
                names = List.of(DeferredSends.NO_QUEUE);
            }
        } catch (MpregException e) {
            boolean tooManyQueues = namesItsQueue && e.code() == ErrorCode.LIMIT_REACHED;
            if (RefusalKind.isTransient(e) && !tooManyQueues) {
                return Optional.empty();
            }
            // The transaction has committed, so the refusal can no longer go to its client. A Send,
            // which names its queue, is kept, and in a cluster waits on this node until that queue
            // exists. A Publish is put into no queue, and its refusal is reported when dispatch()
            // publishes it. A SendVia, which goes to the queues that are bound to a topic, is
            // dropped and reported here.
            names = namesItsQueue ? List.of(marked.target()) : List.of();
            if (marked instanceof DeferredOperation.SendVia) {
                refused.accept(marked, e);
            }
        }
        return Optional.of(restore(EarlyOperations.unmarked(marked), names));
    }

    private static boolean expectsBinding(DeferredOperation marked) {
        return EarlyOperations.boundPatterns(marked).stream()
                .anyMatch(pattern -> SegmentMatcher.matches(pattern, marked.target()));
    }

    private List<String> destinations(ClientContext context, DeferredOperation operation) {
        if (operation instanceof DeferredOperation.SendVia routed) {
            return queues.route(context, routed.message(), strategy(routed));
        }
        return operation instanceof DeferredOperation.Send send
                ? List.of(queues.destination(context, send.queue(), send.message()))
                : receivers(context, operation, true, true);
    }

    /**
     * Takes the capacity of an operation that was admitted before a restart, even beyond the
     * limits.
     */
    AdmittedOperation restore(DeferredOperation operation, List<String> names) {
        return new AdmittedOperation(
                operation,
                names.stream()
                        .map(
                                queue ->
                                        queues.restore(
                                                queue,
                                                message(queue, operation),
                                                !(operation instanceof DeferredOperation.Send),
                                                fansOut(operation)))
                        .toList());
    }

    /** Admits a send by topic whose queues are chosen and checked, even beyond their limits. */
    AdmittedOperation admitChosen(Caller sender, DeferredOperation routed, List<String> names) {
        return restore(stamped(sender, routed), names);
    }

    /** Returns whether a strategy picks one queue for an operation. */
    boolean choosesQueue(DeferredOperation operation) {
        return operation instanceof DeferredOperation.SendVia && !fansOut(operation);
    }

    /** Checks a send by topic, and returns all queues among which a strategy chooses. */
    List<String> bound(Caller sender, DeferredOperation.SendVia routed) {
        return queues.route(contexts.apply(sender), routed.message(), SendStrategy.FANOUT_ALL);
    }

    /** Returns whether an operation is a publication that goes to another cluster. */
    boolean isExported(Caller sender, DeferredOperation operation) {
        return operation instanceof DeferredOperation.Publish publish
                && targets.isExported(contexts.apply(sender), publish.publication());
    }

    /** Admits an operation whose first phase is done. The second phase checks it. */
    AdmittedOperation resume(
            Caller sender, DeferredOperation operation, PublicationProgress progress) {
        return new AdmittedOperation(stamped(sender, operation), List.of(), progress);
    }

    private boolean fansOut(DeferredOperation operation) {
        return operation instanceof DeferredOperation.SendVia routed
                ? strategy(routed) == SendStrategy.FANOUT_ALL
                : operation instanceof DeferredOperation.Publish;
    }

    private SendStrategy strategy(DeferredOperation.SendVia routed) {
        return routed.strategySet() ? routed.strategy() : queues.strategy();
    }

    QueueMessage message(String queue, DeferredOperation operation) {
        if (operation instanceof DeferredOperation.Publish publish) {
            return targets.copy(queue, publish.publication());
        }
        if (operation instanceof DeferredOperation.Send send) {
            return queues.entry(queue, send.queue(), Optional.empty(), send.message());
        }
        var routed = (DeferredOperation.SendVia) operation;
        return queues.entry(
                queue,
                routed.topic(),
                Optional.of(strategy(routed)),
                queues.routedCopy(queue, routed.message()));
    }

    /**
     * Runs the first phase, and returns the reference of the note that is stored with the messages.
     *
     * @param age the milliseconds that the messages have waited; none has expired in them
     * @param least the durability of the write, unless a queue has a higher one
     * @param refused receives the invalidations that can never succeed
     */
    long store(
            Caller sender,
            List<AdmittedOperation> operations,
            byte[] note,
            long age,
            Durability least,
            BiConsumer<DeferredOperation, MpregException> refused) {
        List<DeferredSends.Reservation> sends = new ArrayList<>();
        for (AdmittedOperation one : operations) {
            sends.addAll(one.sends());
            for (DeferredSends.Reservation send : one.sends()) {
                // A name's copy has the time of the publication, which is that of the commit.
                if (send.isForName()) {
                    send.renew(message(send.name(), one.operation()));
                }
            }
            if (one.operation() instanceof DeferredOperation.Invalidate invalidation) {
                try {
                    invalidate(sender, invalidation);
                } catch (MpregException e) {
                    if (RefusalKind.isTransient(e)) {
                        throw e;
                    }
                    refused.accept(invalidation, e);
                }
            }
        }
        awaitEarlier(operations);
        return queues.send(sends, note, age, least);
    }

    /** Waits for the publications that are on their way from this node to the same names. */
    void awaitEarlier(List<AdmittedOperation> operations) {
        operations.stream()
                .flatMap(one -> one.sends().stream())
                .filter(DeferredSends.Reservation::isForName)
                .map(DeferredSends.Reservation::name)
                .distinct()
                .forEach(targets::awaitEarlier);
    }

    void invalidate(Caller sender, DeferredOperation.Invalidate invalidation) {
        targets.invalidate(contexts.apply(sender), invalidation);
    }

    /** Runs the second phase of an operation, if it has one. */
    void dispatch(Caller sender, DeferredOperation operation, PublicationProgress progress) {
        // This thread may be working for another request. Clear its correlation id, so that the
        // operation does not appear in that request's timeline.
        Object before = Correlation.enter(null);
        try {
            if (operation instanceof DeferredOperation.Publish publish) {
                targets.publish(contexts.apply(sender), publish.publication(), progress);
            } else if (operation instanceof DeferredOperation.Call call) {
                targets.submit(contexts.apply(sender), DeferredCall.request(call), call.id());
            }
        } finally {
            Correlation.leave(before);
        }
    }

    /** Sets the headers that name the sender. */
    private static DeferredOperation stamped(Caller sender, DeferredOperation operation) {
        if (operation instanceof DeferredOperation.Publish publish) {
            Publication publication = publish.publication();
            return new DeferredOperation.Publish(
                    publish.id(),
                    publication.headers(PrincipalHeader.of(sender, publication.headers())));
        }
        if (operation instanceof DeferredOperation.Send send) {
            return new DeferredOperation.Send(
                    send.id(),
                    send.queue(),
                    send.message().headers(PrincipalHeader.of(sender, send.message().headers())));
        }
        if (operation instanceof DeferredOperation.SendVia routed) {
            return new DeferredOperation.SendVia(
                    routed.id(),
                    routed.topic(),
                    routed.message()
                            .headers(PrincipalHeader.of(sender, routed.message().headers())),
                    routed.strategy(),
                    routed.strategySet());
        }
        return operation;
    }
}
