package io.mpreg.engine.federation.carrier;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregSystem;
import io.mpreg.api.federation.FederationKind;
import io.mpreg.api.monitor.MonitorEvent;
import io.mpreg.engine.federation.core.FederationHost;
import io.mpreg.engine.federation.protocol.Envelope;
import io.mpreg.engine.federation.protocol.FederationCodec;
import io.mpreg.engine.federation.relay.Relay;
import io.mpreg.engine.federation.rule.NameFilter;
import io.mpreg.engine.federation.spi.NeighbourSettings;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.gate.DataSources;
import io.mpreg.engine.gate.Permissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The continuation of timelines in neighbouring clusters. A neighbour sees only events on names
 * that it may send here and read.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
public final class TimelineCarrier {

    private final FederationHost host;
    private final Relay relay;
    private final ForeignIdentity<Permissions> readers;
    private final AtomicLong numbers;
    private final Map<Map.Entry<String, Long>, CompletableFuture<byte[]>> open =
            new ConcurrentHashMap<>();

    private TimelineCarrier(FederationHost host, Relay relay) {
        this.host = host;
        this.relay = relay;
        readers = new ForeignIdentity<>(host, ClientContext::permissions);
        numbers = new AtomicLong(host.newSeries());
    }

    public static void register(FederationHost host, Relay relay) {
        TimelineCarrier carrier = new TimelineCarrier(host, relay);
        host.node.timelines().follow(carrier::ask);
        relay.on(Envelope.Type.TIMELINE, carrier::answer);
        relay.on(
                Envelope.Type.EVENTS,
                events ->
                        carrier.end(
                                Map.entry(events.source(), events.reference().number()),
                                events.body()));
    }

    private CompletableFuture<byte[]> ask(String cluster, byte[] question, Duration timeout) {
        Map.Entry<String, Long> key = Map.entry(cluster, numbers.incrementAndGet());
        CompletableFuture<byte[]> answer = new CompletableFuture<>();
        open.put(key, answer);
        host.node.platform().timers().schedule(timeout, () -> end(key, FederationCodec.EMPTY));
        relay.send(host.signal(Envelope.Type.TIMELINE, cluster, key.getValue(), question));
        return answer;
    }

    private void end(Map.Entry<String, Long> key, byte[] events) {
        CompletableFuture<byte[]> answer = open.remove(key);
        if (answer != null && events.length > 0) {
            answer.complete(events);
        } else if (answer != null) {
            answer.completeExceptionally(
                    MpregException.of(
                            ErrorCode.UNAVAILABLE,
                            "cluster '" + key.getKey() + "' has not answered"));
        }
    }

    private void answer(Envelope question) {
        String neighbour = question.route().get(question.route().size() - 2);
        host.node
                .timelines()
                .answer(neighbour, question.body(), event -> isShown(neighbour, event))
                .whenComplete(
                        (events, failure) ->
                                relay.send(
                                        question.answer(
                                                Envelope.Type.EVENTS,
                                                failure == null ? events : FederationCodec.EMPTY)));
    }

    private boolean isShown(String neighbour, MonitorEvent event) {
        Map<String, String> details = event.details();
        if (event.system() == MpregSystem.FEDERATION) {
            return List.of(details.getOrDefault("path", "").split(",", -1)).contains(neighbour);
        }
        NeighbourSettings terms = host.settings.terms(neighbour);
        return DataSources.readsEvent(readers.of(neighbour), event)
                && switch (event.system()) {
                    case PUBSUB ->
                            NameFilter.admits(
                                    terms, FederationKind.PUBSUB, event.topic().orElse(""));
                    case RPC ->
                            NameFilter.admits(
                                    terms,
                                    FederationKind.RPC,
                                    details.getOrDefault("function", ""));
                    case QUEUE ->
                            NameFilter.admits(
                                    terms, FederationKind.QUEUE, details.getOrDefault("queue", ""));
                    default -> false;
                };
    }
}
