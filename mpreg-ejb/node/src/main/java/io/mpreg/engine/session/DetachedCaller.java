package io.mpreg.engine.session;

import io.mpreg.api.MpregException;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.route.Explanation;
import io.mpreg.api.topic.Publication;
import io.mpreg.engine.gate.PrincipalHeader;
import io.mpreg.engine.session.admin.BreakerOperations;
import io.mpreg.engine.session.admin.ClusterOperations;
import io.mpreg.engine.session.admin.RouteOperations;
import io.mpreg.engine.session.admin.SessionDirectory;
import io.mpreg.engine.session.cache.CacheOperations;
import io.mpreg.engine.session.core.OperationContext;
import io.mpreg.engine.session.core.PendingReply;
import io.mpreg.engine.session.core.SessionCore;
import io.mpreg.engine.session.core.SessionHost;
import io.mpreg.engine.session.core.WireValues;
import io.mpreg.engine.session.poll.Polls;
import io.mpreg.engine.session.queue.SendOperations;
import io.mpreg.engine.session.spi.BreakerForms;
import io.mpreg.engine.session.spi.ClusterForms;
import io.mpreg.engine.session.spi.DeliveryReceipt;
import io.mpreg.engine.session.spi.PollAnswer;
import io.mpreg.engine.session.spi.PollSpec;
import io.mpreg.engine.session.spi.ReceiptUse;
import io.mpreg.engine.session.spi.SessionClient;
import io.mpreg.engine.session.spi.SessionForms;
import io.mpreg.engine.session.topic.TopicOperations;
import io.mpreg.wire.Fields;
import io.mpreg.wire.cache.Correlated;
import io.mpreg.wire.cache.EntryForms;
import io.mpreg.wire.cache.InRegion;
import io.mpreg.wire.route.RouteForms;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * A caller without a connection, as of REST. It does the work of an operation through its typed
 * client, or through the methods here where the protocol adds something to that client.
 *
 * <p><b>Threads.</b> Thread-safe. Every method that returns no future blocks, and all belong inside
 * {@link #perform}.
 */
public record DetachedCaller(SessionHost host, Polls polls, SessionClient client)
        implements OperationContext {

    @Override
    public Optional<SessionCore> session() {
        return Optional.empty();
    }

    /** Returns the node's time, for an id that this caller makes. */
    public long millis() {
        return host.platform().clock().millis();
    }

    /** Does the work of an operation, which is authorized and fails as in a session. */
    public <T> T perform(String op, Supplier<T> work) {
        try {
            OperationTable.ALL.authorize(client.permissions(), op);
            return work.get();
        } catch (RuntimeException e) {
            throw error(op, e);
        }
    }

    /** Returns the error that a session would report for the failure of an operation. */
    public MpregException error(String op, Throwable failure) {
        MpregException error = host.clientError(failure, op);
        return MpregException.of(
                error.code(), String.valueOf(error.getMessage()), PendingReply.details(error, op));
    }

    /** Waits for messages without a thread. Cancelling the result withdraws the poll. */
    public CompletableFuture<PollAnswer> poll(PollSpec spec) {
        return polls.poll(client, spec);
    }

    /** Uses receipts of this node, and returns a future for each. */
    public List<CompletableFuture<Void>> use(
            String queue, List<DeliveryReceipt> receipts, ReceiptUse use) {
        return polls.use(client.permissions(), queue, receipts, use);
    }

    /** Sends the message of a {@code queue.send}, and returns the fields of its reply. */
    public Map<String, Object> send(Fields request) {
        String queue = request.text("queue");
        QueueMessage message = principal().stamp(SendOperations.message(request));
        return WireValues.object(
                SendOperations.reply(
                        client, queue, await(client.queues().sendAsync(queue, message))));
    }

    /** Publishes the message of a {@code publish}, and returns the fields of its reply. */
    public Map<String, Object> publish(Fields request) {
        Publication message = principal().stamp(TopicOperations.publication(request));
        return WireValues.object(
                TopicOperations.reply(
                        message.guarantee(), await(client.topics().publishAsync(message))));
    }

    public Correlated<Integer> invalidate(InRegion<EntryForms.Invalidation> request) {
        return await(new CacheOperations(this).invalidate(request));
    }

    public Explanation explain(RouteForms.Explain request) {
        return RouteOperations.explain(client, request);
    }

    public ClusterForms.Members members() {
        return ClusterOperations.members(client);
    }

    public SessionForms.Ended endSessions(SessionForms.Ending request) {
        return SessionDirectory.end(this, request);
    }

    public BreakerForms.Changed changeBreaker(BreakerForms.Change request) {
        return BreakerOperations.change(this, request);
    }

    private PrincipalHeader principal() {
        return new PrincipalHeader(client.permissions().caller());
    }

    private <T> T await(CompletionStage<T> stage) {
        CompletableFuture<T> future = stage.toCompletableFuture();
        return client.cluster().isPresent() ? client.cluster().get().await(future) : future.join();
    }
}
