package io.mpreg.engine.federation.durable;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.Ulid;
import io.mpreg.engine.federation.core.DropCause;
import io.mpreg.engine.federation.core.FederationHost;
import io.mpreg.engine.federation.protocol.Envelope;
import io.mpreg.engine.federation.relay.Relay;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The target's end of the link queues. It delivers each message once and in order, and acknowledges
 * it when its receivers and its key are stored. A gap or a refusal ends the epoch.
 *
 * <p><b>Threads.</b> Confined to the store loop, after the check for room.
 */
public final class ReliableReceiver {

    /** The distance within which a lower number is an earlier epoch of the same run of a node. */
    private static final long SAME_RUN = 1 << 20;

    private record Open(Envelope envelope, CompletableFuture<?> outcome) {}

    private final FederationHost host;
    private final Relay relay;
    private final Function<Envelope, CompletionStage<?>> handler;
    private final ArrivedIds arrived;
    private final ArrivalLines held;
    private final Map<String, Sender> senders = new HashMap<>();
    private final AtomicLong waitingBytes = new AtomicLong();

    /**
     * Creates a receiver that passes each message to a handler, whose stage completes when the
     * message is stored.
     */
    public ReliableReceiver(
            FederationHost host,
            Relay relay,
            FederationQueues queues,
            ArrivalLines held,
            Function<Envelope, CompletionStage<?>> handler) {
        this.host = host;
        this.relay = relay;
        this.handler = handler;
        this.held = held;
        arrived = new ArrivedIds(host, relay, queues);
    }

    /** Takes a message from a link. */
    public void receive(Envelope envelope) {
        if (waitingBytes.get() > host.settings.bufferBytes()) {
            host.events.dropped(envelope, DropCause.OVERFLOW);
            envelope.refusal(DropCause.OVERFLOW.error(host.self, envelope)).ifPresent(relay::send);
            return;
        }
        waitingBytes.addAndGet(envelope.weight());
        host.storeLoop.execute(
                () -> {
                    if (senders.size() > ArrivedIds.MAX_SENDERS) {
                        senders.values().removeIf(sender -> sender.open.isEmpty());
                    }
                    if (!senders.computeIfAbsent(
                                    envelope.source() + ' ' + envelope.reference().node(),
                                    Sender::new)
                            .take(envelope)) {
                        waitingBytes.addAndGet(-envelope.weight());
                    }
                });
    }

    /** The epochs of one node. */
    private final class Sender {
        private final String name;
        private final Deque<Open> open = new ArrayDeque<>();
        private final Map<Ulid, CompletableFuture<?>> delivering = new HashMap<>();
        private final Runnable settleLater = host.storeLoop.coalescing(this::settle);
        private long epoch = -1;
        private long next;
        private boolean ended;
        private boolean storing;

        /** Whether the sender has begun again while a delivery of an earlier epoch is open. */
        private boolean overdue;

        /** The last epoch in which a delivery has failed; any thread sets it. */
        private volatile long failedEpoch = -1;

        /** The last epoch with a refused message. No later message of it may be acknowledged. */
        private long refusedEpoch = -1;

        Sender(String name) {
            this.name = name;
        }

        boolean take(Envelope envelope) {
            Envelope.Reference at = envelope.reference();
            if (at.number() < epoch && epoch - at.number() < SAME_RUN) {
                return false;
            }
            if (at.number() != epoch) {
                epoch = at.number();
                next = 0;
                ended = false;
                if (!open.isEmpty()) {
                    overdue = true;
                    settleLater.run();
                }
            }
            if (ended || failedEpoch == epoch) {
                return false;
            }
            if (at.sequence() < next) {
                host.events.dropped(envelope, DropCause.DUPLICATE);
                return false;
            }
            if (at.sequence() > next) {
                return end(envelope, "earlier messages of the stream are missing");
            }
            if (!arrived.isComplete()) {
                return end(envelope, "the gateway has not read the ids of earlier arrivals yet");
            }
            next++;
            CompletableFuture<?> outcome = deliver(envelope);
            open.add(new Open(envelope, outcome));
            outcome.whenComplete(
                    (done, failure) -> {
                        if (failure != null) {
                            failedEpoch = at.number();
                        }
                        settleLater.run();
                    });
            return true;
        }

        private boolean end(Envelope envelope, String reason) {
            ended = true;
            envelope.refusal(MpregException.of(ErrorCode.UNAVAILABLE, reason))
                    .ifPresent(relay::send);
            return false;
        }

        private CompletableFuture<?> deliver(Envelope envelope) {
            Ulid key = envelope.message().key();
            CompletableFuture<?> earlier =
                    arrived.contains(name, key)
                            ? CompletableFuture.completedFuture(key)
                            : delivering.get(key);
            if (earlier != null) {
                host.events.dropped(envelope, DropCause.DUPLICATE);
                return earlier;
            }
            CompletableFuture<?> outcome =
                    CompletableFuture.completedFuture(envelope)
                            .thenCompose(one -> handler.apply(one).thenApply(done -> key));
            delivering.put(key, outcome);
            return outcome;
        }

        /* One write of keys is under way at a time, and covers all deliveries that ended meanwhile. */
        private void settle() {
            List<Ulid> keys = new ArrayList<>();
            Envelope last = null;
            while (!storing && !open.isEmpty() && open.element().outcome.isDone()) {
                Open first = open.remove();
                long number = first.envelope.reference().number();
                Ulid key = first.envelope.message().key();
                waitingBytes.addAndGet(-first.envelope.weight());
                delivering.remove(key, first.outcome);
                Throwable failure = first.outcome.handle((done, thrown) -> thrown).join();
                if (failure == null) {
                    keys.add(key);
                    last = number == refusedEpoch ? last : first.envelope;
                } else if (number != refusedEpoch) {
                    refusedEpoch = number;
                    ended |= number == epoch;
                    relay.refuse(first.envelope, FederationHost.typed(failure));
                }
            }
            if (overdue && !storing) {
                overdue = false;
                keys.addAll(deliveredAhead());
            }
            if (!keys.isEmpty()) {
                acknowledge(keys, last);
            }
        }

        /* The oldest delivery may wait for longer than the queues of the later ones deduplicate. */
        private List<Ulid> deliveredAhead() {
            return open.stream()
                    .filter(one -> one.outcome.isDone() && !one.outcome.isCompletedExceptionally())
                    .map(one -> one.envelope.message().key())
                    .filter(key -> !arrived.contains(name, key))
                    .toList();
        }

        private void acknowledge(List<Ulid> keys, @Nullable Envelope last) {
            storing = true;
            arrived.add(name, keys)
                    .whenCompleteAsync(
                            (stored, failure) -> {
                                // The messages are delivered, so without their keys a prompt
                                // acknowledgement matters all the more.
                                if (failure != null) {
                                    host.events.warn(
                                            "the ids of arrived messages were not stored",
                                            FederationHost.typed(failure));
                                }
                                if (last != null) {
                                    relay.send(
                                            last.answer(
                                                    Envelope.Type.ACK,
                                                    TargetBacklogs.report(
                                                            held.ofSource(last.source()))));
                                }
                                storing = false;
                                settle();
                            },
                            host.storeLoop);
        }
    }
}
