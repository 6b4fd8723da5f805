package io.mpreg.engine.rpc;

import io.mpreg.api.Ulid;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.WaitingMessage;
import io.mpreg.api.queue.pull.BrowsePage;
import io.mpreg.api.queue.pull.BrowseSpec;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.workflow.WorkflowInfo;
import io.mpreg.api.workflow.WorkflowOverview;
import io.mpreg.api.workflow.WorkflowState;
import io.mpreg.engine.gate.CallRights;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.pubsub.spi.FunctionQueue;
import io.mpreg.engine.rpc.history.Origin;
import io.mpreg.engine.rpc.history.WorkflowCursor;
import io.mpreg.engine.rpc.history.WorkflowListing;
import io.mpreg.engine.topic.QueueKind;
import io.mpreg.wire.name.SegmentEscape;
import io.mpreg.wire.rpc.TriggeredCalls;
import io.mpreg.wire.rpc.WorkflowForms;
import io.mpreg.wire.trace.CarriedValues;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The calls that wait in the queues of functions, as the workflows that they were in 0.4.0. Each
 * belongs to the user who has published its message. Every method blocks.
 *
 * @param queues the node's own client
 * @param reader the rights of the client that asks
 */
record ListedTopicCalls(QueueClient queues, Permissions reader) {
    private static final String PREFIX = QueueKind.FUNCTION.prefixes().getFirst();

    WorkflowOverview list(WorkflowForms.Search search) {
        WorkflowListing listing = new WorkflowListing(search, reader);
        functionQueues()
                .forEach(
                        queue -> calls(queue).forEach(call -> add(listing, function(queue), call)));
        return listing.page();
    }

    private static void add(WorkflowListing listing, String function, WaitingMessage call) {
        Origin origin = new Origin(publisher(call).owner(), function, "");
        WorkflowInfo info =
                new WorkflowInfo(
                        TriggeredCalls.id(call.messageId(), function),
                        WorkflowState.WAITING,
                        false,
                        List.of(function),
                        origin.user(),
                        "",
                        call.timestamp(),
                        Optional.empty());
        listing.add(
                WorkflowCursor.of(info),
                origin,
                CarriedValues.text(call.headers().carried()),
                info.state(),
                null,
                false,
                () -> info);
    }

    /** Removes the message of a call, and returns false if that does not wait. */
    boolean cancel(String id) {
        return functionQueues()
                .filter(queue -> TriggeredCalls.isId(id, function(queue)))
                .anyMatch(queue -> remove(queue, id.substring(0, Ulid.LENGTH)));
    }

    private boolean remove(String queue, String messageId) {
        WaitingMessage call =
                calls(queue)
                        .filter(one -> one.messageId().toString().equals(messageId))
                        .findFirst()
                        .orElse(null);
        if (call == null) {
            return false;
        }
        CallRights.authorizeCancel(
                reader, publisher(call), RpcRequest.of(Command.of("call", function(queue))));
        return !queues.remove(queue, List.of(call.messageId())).isEmpty();
    }

    /* The digest that stands for a very long name does not tell the ids of its calls. */
    private Stream<String> functionQueues() {
        return queues.list().stream()
                .filter(queue -> queue.startsWith(PREFIX) && !queue.startsWith(PREFIX + "%sha256"));
    }

    private static String function(String queue) {
        return SegmentEscape.text(queue.substring(PREFIX.length()));
    }

    private Stream<WaitingMessage> calls(String queue) {
        BrowseSpec all = BrowseSpec.of(queue);
        return Stream.iterate(
                        Optional.of(queues.browse(all)),
                        Optional::isPresent,
                        page -> page.flatMap(BrowsePage::next).map(all::after).map(queues::browse))
                .flatMap(page -> page.orElseThrow().messages().stream())
                .filter(message -> message.headers().get(FunctionQueue.RESULT).isEmpty());
    }

    private static Caller publisher(WaitingMessage call) {
        return call.headers()
                .principal()
                .map(user -> new Caller("", user, Set.of(), Caller.Origin.REMOTE))
                .orElse(Caller.NODE);
    }
}
