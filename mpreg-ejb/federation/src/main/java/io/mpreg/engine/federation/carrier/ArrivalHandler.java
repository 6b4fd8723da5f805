package io.mpreg.engine.federation.carrier;

import io.mpreg.api.Correlation;
import io.mpreg.api.Ulid;
import io.mpreg.api.federation.FederationKind;
import io.mpreg.engine.federation.core.DropCause;
import io.mpreg.engine.federation.core.FederationHost;
import io.mpreg.engine.federation.durable.ArrivalLines;
import io.mpreg.engine.federation.durable.FederationQueues;
import io.mpreg.engine.federation.durable.ReliableReceiver;
import io.mpreg.engine.federation.protocol.Envelope;
import io.mpreg.engine.federation.relay.Relay;
import io.mpreg.engine.memory.RecentMap;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The one handler of all messages that reach this cluster. It drops duplicates and passes each
 * message to the carrier of its kind. Unguaranteed publications that follow each other in a frame
 * are passed as one run.
 *
 * <p><b>Threads.</b> Guaranteed messages are handled on the store loop, all others on the link
 * loop.
 */
public final class ArrivalHandler {

    /** The number of unguaranteed messages that are remembered, of those that may come twice. */
    private static final int MAX_SEEN = 32_768;

    /** The length at which a run ends, because other publishers wait during it. */
    private static final int MAX_RUN = 64;

    private final FederationHost host;
    private final Relay relay;
    private final TopicArrivals topics;
    private final List<Envelope> run = new ArrayList<>();
    private final Map<FederationKind, Function<Envelope, CompletionStage<?>>> carriers;
    private final Set<Ulid> seen = RecentMap.setOfLastAdded(MAX_SEEN);

    private ArrivalHandler(
            FederationHost host,
            Relay relay,
            TopicArrivals topics,
            Map<FederationKind, Function<Envelope, CompletionStage<?>>> carriers) {
        this.host = host;
        this.relay = relay;
        this.topics = topics;
        this.carriers = carriers;
    }

    /**
     * Makes the relay pass all arriving messages to carriers, whose stages complete when a system
     * has taken the message.
     */
    public static void register(
            FederationHost host,
            Relay relay,
            FederationQueues queues,
            ArrivalLines held,
            TopicArrivals topics,
            Map<FederationKind, Function<Envelope, CompletionStage<?>>> carriers) {
        ArrivalHandler handler = new ArrivalHandler(host, relay, topics, carriers);
        ReliableReceiver stored = new ReliableReceiver(host, relay, queues, held, handler::handle);
        relay.on(Envelope.Type.MESSAGE, handler::addToRun);
        relay.afterFrame(handler::endRun);
        relay.on(Envelope.Type.CALL, handler.behindRun(handler::call));
        relay.on(Envelope.Type.STORED, handler.behindRun(stored::receive));
    }

    private Consumer<Envelope> behindRun(Consumer<Envelope> handler) {
        return envelope -> {
            endRun();
            handler.accept(envelope);
        };
    }

    private void call(Envelope envelope) {
        if (isNew(envelope)) {
            refuseOnFailure(envelope, handle(envelope));
        }
    }

    private void addToRun(Envelope envelope) {
        if (!isNew(envelope)) {
            return;
        }
        if (run.size() == MAX_RUN
                || !(run.isEmpty() || run.get(0).source().equals(envelope.source()))) {
            endRun();
        }
        run.add(envelope);
    }

    private void endRun() {
        if (run.isEmpty()) {
            return;
        }
        List<Envelope> all = List.copyOf(run);
        run.clear();
        Object before = Correlation.enter(null);
        try {
            topics.arriveTogether(all, this::refuseOnFailure);
        } catch (RuntimeException e) {
            // The link stays, because the sender may be a cluster behind the neighbour.
            host.events.warn(
                    "messages of cluster '" + all.get(0).source() + "' have failed",
                    FederationHost.typed(e));
        } finally {
            Correlation.leave(before);
        }
    }

    /** Returns whether a message comes for the first time, and otherwise counts its drop. */
    private boolean isNew(Envelope envelope) {
        if ((envelope.shared() || !envelope.message().passed().isEmpty())
                && !seen.add(envelope.message().key())) {
            host.events.dropped(envelope, DropCause.DUPLICATE);
            return false;
        }
        return true;
    }

    private void refuseOnFailure(Envelope envelope, CompletionStage<?> taken) {
        taken.whenComplete(
                (receipt, failure) -> {
                    if (failure != null) {
                        relay.refuse(envelope, FederationHost.typed(failure));
                    }
                });
    }

    private CompletionStage<?> handle(Envelope envelope) {
        Object before = Correlation.enter(null);
        try {
            return Objects.requireNonNull(carriers.get(envelope.message().operation().kind()))
                    .apply(envelope);
        } finally {
            Correlation.leave(before);
        }
    }
}
