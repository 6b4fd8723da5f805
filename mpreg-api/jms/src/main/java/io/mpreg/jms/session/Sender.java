package io.mpreg.jms.session;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregException;
import io.mpreg.api.jta.TransactionMode;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.temporary.TemporaryQueue;
import io.mpreg.api.spi.StartingApplications;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.TopicClient;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.api.transaction.EarlyOperations;
import io.mpreg.api.transaction.TransactionWork;
import io.mpreg.jms.destination.Destinations;
import io.mpreg.jms.destination.MpregDestination;
import io.mpreg.jms.link.ConnectionScope;
import io.mpreg.jms.message.OutgoingMessage;
import io.mpreg.jms.message.SendTerms;
import io.mpreg.jms.source.Sources;
import io.mpreg.jms.work.SessionWork;
import jakarta.jms.CompletionListener;
import jakarta.jms.DeliveryMode;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.Session;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The sending side of a session: a message goes to the node at once, or into the transaction. While
 * the node in this server has yet to join its cluster, only a transaction can hold a message.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
record Sender(ConnectionScope scope, Sources sources, SessionWork work, AsyncSends asyncSends) {

    /**
     * Sends a message.
     *
     * @param listener null to wait for the node
     */
    void send(
            MpregDestination to,
            Message message,
            SendTerms terms,
            @Nullable CompletionListener listener)
            throws JMSException {
        OutgoingMessage outgoing = OutgoingMessage.of(message, to, terms);
        if (StartingApplications.exist()) {
            StartingApplications.sends(Destinations.holdAddress(to));
        }
        boolean early = !to.isTemporary() && scope.client().transactions().isJoining();
        if (!early) {
            sources.prepare(to);
        }
        if (listener == null) {
            // It must not overtake.
            asyncSends.awaitAnswers();
        } else {
            asyncSends.awaitRoom();
        }
        boolean transacted = work.mode() == Session.SESSION_TRANSACTED;
        if (transacted || early) {
            DeferredOperation operation = deferred(to, outgoing);
            if (early) {
                operation = EarlyOperations.mark(operation, sources.createdType());
            } else if (!to.isTopic()) {
                checkQueue(operation);
            }
            if (transacted) {
                work.defer(operation);
            } else {
                scope.client()
                        .transactions()
                        .execute(
                                scope.operations().nextId(),
                                new TransactionWork(List.of(operation), List.of()));
            }
            if (listener != null) {
                asyncSends.add(
                        CompletableFuture.completedFuture(true),
                        message,
                        outgoing.weight(),
                        listener);
            }
        } else if (to.isTopic()) {
            Publication publication = publication(outgoing);
            if (terms.deliveryMode() == DeliveryMode.NON_PERSISTENT) {
                publication = publication.guarantee(Guarantee.FIRE_AND_FORGET);
            }
            TopicClient topics = scope.client().topics();
            if (listener == null) {
                topics.publish(publication);
            } else {
                asyncSends.add(
                        topics.publishAsync(publication), message, outgoing.weight(), listener);
            }
        } else if (listener == null) {
            scope.queues().send(to.nativeName(), queued(outgoing));
        } else {
            asyncSends.add(
                    scope.queues().sendAsync(to.nativeName(), queued(outgoing)),
                    message,
                    outgoing.weight(),
                    listener);
        }
    }

    /* A missing queue would fail the whole commit. Other refusals may be over by then. */
    private void checkQueue(DeferredOperation send) {
        String queue = send.target();
        if (scope.known().contains(queue)) {
            return;
        }
        try {
            scope.client().transactions().check(send);
        } catch (MpregException e) {
            if (e.code() == ErrorCode.NOT_FOUND) {
                throw e;
            }
            return;
        }
        if (sources.createdType().isEmpty() && !TemporaryQueue.isTemporary(queue)) {
            scope.known().add(queue);
        }
    }

    /* A node may repeat the forwarding of a committed message after a crash. */
    private DeferredOperation deferred(MpregDestination to, OutgoingMessage outgoing)
            throws JMSException {
        Guarantee once = Guarantee.EXACTLY_ONCE;
        return to.isTopic()
                ? scope.operations().publish(publication(outgoing).guarantee(once))
                : scope.operations().send(to.nativeName(), queued(outgoing).guarantee(once));
    }

    /* An injected client must not join a transaction that the session knows nothing of. */
    private static QueueMessage queued(OutgoingMessage outgoing) {
        return outgoing.toQueueMessage().transactions(TransactionMode.IGNORE);
    }

    private Publication publication(OutgoingMessage outgoing) {
        return outgoing.header(Sources.ORIGIN, sources.origin())
                .toPublication()
                .transactions(TransactionMode.IGNORE);
    }
}
