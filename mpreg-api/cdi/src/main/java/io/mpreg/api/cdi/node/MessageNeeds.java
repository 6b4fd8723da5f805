package io.mpreg.api.cdi.node;

import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregException;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.api.workflow.EndTarget;
import io.mpreg.wire.name.SegmentMatcher;
import io.mpreg.wire.transaction.DeferredCall;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The {@linkplain Prerequisite prerequisites} that a message needs, as far as the application's own
 * bindings tell.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class MessageNeeds {
    private static final Set<Guarantee> FOR_THE_ATTACHED =
            Set.of(Guarantee.FIRE_AND_FORGET, Guarantee.BROADCAST, Guarantee.QUORUM);

    private final Set<QueueBinding> bindings = ConcurrentHashMap.newKeySet();

    void add(QueueBinding binding) {
        bindings.add(binding);
    }

    /** Returns whether the application itself binds a queue to a pattern. */
    boolean binds(String queue, String pattern) {
        return bindings.stream()
                .anyMatch(one -> one.queue().equals(queue) && one.patterns().contains(pattern));
    }

    static Predicate<Prerequisite> ofQueue(String queue) {
        return one -> one.queue.filter(queue::equals).isPresent();
    }

    static Predicate<Prerequisite> ofFunction(String function) {
        return one -> one.function.filter(function::equals).isPresent();
    }

    /* A message by topic creates no queue, so a missing stream need not stop its other receivers. */
    Predicate<Prerequisite> ofTopic(String topic) {
        return one -> one.missingStream == null && (one.hears(topic) || isBound(one, topic));
    }

    private Stream<QueueBinding> bindingsOf(Prerequisite one) {
        return bindings.stream().filter(binding -> one.queue.equals(Optional.of(binding.queue())));
    }

    private boolean isBound(Prerequisite one, String topic) {
        return bindingsOf(one)
                .flatMap(binding -> binding.patterns().stream())
                .anyMatch(pattern -> SegmentMatcher.matches(pattern, topic));
    }

    Predicate<Prerequisite> of(DeferredOperation operation) {
        return switch (operation.kind()) {
            case SEND -> ofQueue(operation.target());
            case SEND_VIA, PUBLISH -> ofTopic(operation.target());
            case CALL -> request(operation).map(this::ofRequest).orElse(one -> false);
            case INVALIDATE -> one -> false;
        };
    }

    /* The node sends the result by itself, perhaps before the application has started. */
    private Predicate<Prerequisite> ofRequest(RpcRequest request) {
        Optional<EndTarget> end = request.onEnd();
        Predicate<Prerequisite> steps =
                one ->
                        request.commands().stream()
                                .anyMatch(command -> ofFunction(command.function()).test(one));
        return steps.or(
                        end.flatMap(EndTarget::queue)
                                .map(MessageNeeds::ofQueue)
                                .orElse(one -> false))
                .or(end.flatMap(EndTarget::topic).map(this::ofTopic).orElse(one -> false));
    }

    /** Returns the request of a call; empty for any other operation. */
    static Optional<RpcRequest> request(DeferredOperation operation) {
        try {
            return operation instanceof DeferredOperation.Call call
                    ? Optional.of(DeferredCall.request(call))
                    : Optional.empty();
        } catch (MpregException malformed) {
            // The node refuses this call for good.
            return Optional.empty();
        }
    }

    /** Returns the queue that an operation names, and that the node would create for it. */
    static Optional<String> queue(DeferredOperation operation) {
        return operation instanceof DeferredOperation.Send
                ? Optional.of(operation.target())
                : request(operation).flatMap(RpcRequest::onEnd).flatMap(EndTarget::queue);
    }

    static boolean isByTopic(DeferredOperation operation) {
        return operation instanceof DeferredOperation.SendVia
                || operation instanceof DeferredOperation.Publish;
    }

    /** Returns whether a row may have a guarantee that reaches only the attached consumers. */
    boolean missesAbsent(Prerequisite consumer, DeferredOperation row) {
        if (row instanceof DeferredOperation.Send send) {
            return FOR_THE_ATTACHED.contains(send.message().guarantee());
        }
        Stream<Guarantee> own = Stream.empty();
        if (row instanceof DeferredOperation.SendVia send) {
            own = Stream.of(send.message().guarantee());
        } else if (row instanceof DeferredOperation.Publish publish) {
            own = Stream.of(publish.publication().guarantee());
        }
        return Stream.concat(own, bindingsOf(consumer).flatMap(one -> one.guarantee().stream()))
                .anyMatch(FOR_THE_ATTACHED::contains);
    }
}
