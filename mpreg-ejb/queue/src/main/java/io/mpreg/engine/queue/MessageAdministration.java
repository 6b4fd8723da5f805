package io.mpreg.engine.queue;

import io.mpreg.api.Headers;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import io.mpreg.api.queue.RedriveSpec;
import io.mpreg.api.queue.temporary.TemporaryQueue;
import io.mpreg.engine.gate.Action;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.gate.PrincipalHeader;
import io.mpreg.engine.queue.live.LiveQueue;
import io.mpreg.engine.queue.repair.BacklogMove;
import io.mpreg.engine.queue.repair.MessageListing;
import io.mpreg.engine.queue.repair.MessageRepair;
import io.mpreg.engine.queue.spi.MessageEdit;
import io.mpreg.engine.queue.spi.client.ListedMessage;
import io.mpreg.engine.queue.spi.client.MessageJob;
import io.mpreg.engine.queue.spi.client.MessageState;
import io.mpreg.engine.queue.spi.client.QueuePage;
import io.mpreg.engine.queue.spi.client.Standstill;
import io.mpreg.engine.topic.QueueKind;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * One caller's access to the single messages of the queues that this node owns or leads. A change
 * needs the permission of a purge.
 *
 * <p><b>Threads.</b> Thread-safe. The public methods block.
 */
public final class MessageAdministration {
    private final QueuePlacement placement;
    private final ClientContext context;
    private final QueueAdministration queues;

    MessageAdministration(
            QueuePlacement placement, ClientContext context, QueueAdministration queues) {
        this.placement = placement;
        this.context = context;
        this.queues = queues;
    }

    /**
     * Returns the reason for which a queue stands. Only a caller who may browse it learns of its
     * messages.
     */
    public Standstill why(String queue) {
        authorizeSight(queue);
        return new QueueInspector(placement.served().get(queue))
                .why(context.permissions().reads(Action.BROWSE, queue));
    }

    /**
     * Throws the refusal of a request if this node knows no owner of a queue, without waiting for
     * one.
     */
    public void checkOwner(String queue) {
        authorizeSight(queue);
        placement.parking().checkOwner(queue);
    }

    private void authorizeSight(String queue) {
        if (!context.permissions().seesQueue(queue)) {
            context.permissions().authorize(Action.BROWSE, queue);
        }
    }

    /** Lists a page of messages, as {@link MessageListing#page} does. */
    public Optional<String> list(
            QueuePage page,
            List<MessageState> states,
            Set<Ulid> ids,
            Predicate<ListedMessage> sink) {
        return MessageListing.page(queues.readable(page.queue()), page, states, ids, sink);
    }

    CompletableFuture<List<Ulid>> remove(String queue, List<Ulid> ids) {
        return new MessageRepair(queues.own(queue)).remove(ids);
    }

    /** Makes delayed messages ready, and returns the ids of those that were delayed. */
    public List<Ulid> release(String queue, List<Ulid> ids) {
        return placement.await(new MessageRepair(queues.own(queue)).release(ids));
    }

    /** Makes failed or postponed messages dead letters, and returns the ids of those that were. */
    public List<Ulid> reject(String queue, List<Ulid> ids) {
        return placement.await(new MessageRepair(queues.own(queue)).reject(ids));
    }

    /** Makes all failed and postponed messages ready, and returns their number. */
    public int retry(String queue) {
        return placement.await(new MessageRepair(queues.own(queue)).retry());
    }

    /**
     * Changes a waiting message or a dead letter, and returns its state. The caller becomes its
     * sender, because consumers may act with the sender's rights.
     *
     * @param headers makes the new headers from the present ones
     * @param payload empty to keep the present one
     */
    public MessageState edit(
            String queue, Ulid id, UnaryOperator<Headers> headers, Optional<Payload> payload) {
        LiveQueue live = rewritable(queue);
        ClientSends.authorize(context, queue);
        return placement.await(
                new MessageRepair(live)
                        .edit(
                                id,
                                present -> {
                                    present.topic()
                                            .ifPresent(
                                                    topic ->
                                                            context.permissions()
                                                                    .authorizeUnlessDenied(
                                                                            Action.SEND, topic));
                                    Map<String, String> unsigned =
                                            new HashMap<>(
                                                    headers.apply(present.headers()).values());
                                    unsigned.keySet().removeIf(PrincipalHeader::isReserved);
                                    Headers signed =
                                            PrincipalHeader.of(
                                                    context.caller(), new Headers(unsigned));
                                    context.gate().admitHeaders(context.caller(), signed);
                                    return new MessageEdit(signed, payload);
                                }));
    }

    /**
     * Selects ready or delayed messages for a move.
     *
     * @param none true to select nothing
     */
    public MessageJob move(String queue, MessageState state, RedriveSpec spec, boolean none) {
        String to = spec.to().orElseThrow();
        ClientSends.authorize(context, to);
        LiveQueue live = rewritable(queue);
        if (!placement.exists(to)) {
            placement.served().get(to);
        }
        return BacklogMove.of(placement, live, state, spec, none);
    }

    /*
     * Returns a queue whose messages an operator may edit or move. The node's internal queues are
     * refused, because the node reads their messages back and trusts their content.
     */
    private LiveQueue rewritable(String queue) {
        context.permissions().authorizeRead(Action.BROWSE, queue);
        LiveQueue live = queues.own(queue);
        if (QueueKind.of(queue).isReserved() && !TemporaryQueue.isTemporary(queue)) {
            throw MpregRequestException.field(
                    "queue",
                    "'"
                            + queue
                            + "' belongs to the node, so its waiting messages can only be removed, released or rejected");
        }
        return live;
    }
}
