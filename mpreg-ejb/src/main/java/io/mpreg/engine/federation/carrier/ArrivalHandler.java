package io.mpreg.engine.federation.carrier;

import io.mpreg.api.Correlation;
import io.mpreg.api.Ulid;
import io.mpreg.api.federation.FederationKind;
import io.mpreg.engine.federation.core.DropCause;
import io.mpreg.engine.federation.core.FederationHost;
import io.mpreg.engine.federation.durable.FederationQueues;
import io.mpreg.engine.federation.durable.HeldArrivals;
import io.mpreg.engine.federation.durable.ReliableReceiver;
import io.mpreg.engine.federation.protocol.Envelope;
import io.mpreg.engine.federation.relay.Relay;
import io.mpreg.engine.memory.RecentMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * The one handler of all messages that reach this cluster. It drops duplicates and passes each
 * message to the carrier of its kind.
 *
 * <p><b>Threads.</b> Guaranteed messages are handled on the store loop, all others on the link
 * loop.
 */
public final class ArrivalHandler {

    /** The number of unguaranteed messages that are remembered, of those that may come twice. */
    private static final int MAX_SEEN = 32_768;

    private final FederationHost host;
    private final Relay relay;
    private final Map<FederationKind, Function<Envelope, CompletionStage<?>>> carriers;
    private final Set<Ulid> seen = RecentMap.setOfLastAdded(MAX_SEEN);

    private ArrivalHandler(
            FederationHost host,
            Relay relay,
            Map<FederationKind, Function<Envelope, CompletionStage<?>>> carriers) {
        this.host = host;
        this.relay = relay;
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
            HeldArrivals held,
            Map<FederationKind, Function<Envelope, CompletionStage<?>>> carriers) {
        ArrivalHandler handler = new ArrivalHandler(host, relay, carriers);
        relay.on(Envelope.Type.MESSAGE, handler::handleOnce);
        relay.on(Envelope.Type.CALL, handler::handleOnce);
        relay.on(
                Envelope.Type.STORED,
                new ReliableReceiver(host, relay, queues, held, handler::handle)::receive);
    }

    private void handleOnce(Envelope envelope) {
        if ((envelope.shared() || !envelope.message().passed().isEmpty())
                && !seen.add(envelope.message().key())) {
            host.events.dropped(envelope, DropCause.DUPLICATE);
            return;
        }
        handle(envelope)
                .whenComplete(
                        (taken, failure) -> {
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
