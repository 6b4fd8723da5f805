package io.mpreg.engine.rpc.await;

import io.mpreg.api.MpregSystem;
import io.mpreg.engine.route.InterestKind;
import io.mpreg.engine.route.RouteReceiver;
import io.mpreg.engine.route.UnifiedMessage;
import io.mpreg.engine.rpc.spi.AwaitedTopics;
import io.mpreg.engine.rpc.spi.RpcHost;
import io.mpreg.engine.topic.TopicPattern;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Awaited topics as interests in the router. A message reaches a wait only while this node runs.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class RoutedTopics implements AwaitedTopics {

    private record Receiver(String id, Waiter waiter) implements RouteReceiver {
        @Override
        public InterestKind kind() {
            return InterestKind.HANDLER;
        }

        @Override
        public MpregSystem system() {
            return MpregSystem.RPC;
        }

        @Override
        public void accept(UnifiedMessage message) {
            var unused = waiter.offer(message);
        }
    }

    private final RpcHost host;
    private final Map<Waiter, Receiver> receivers = new ConcurrentHashMap<>();

    public RoutedTopics(RpcHost host) {
        this.host = host;
    }

    @Override
    public CompletableFuture<?> add(Waiter waiter) {
        Receiver receiver = new Receiver("wait-" + host.ulids().next(), waiter);
        receivers.put(waiter, receiver);
        host.router().add(TopicPattern.of(waiter.pattern()), receiver);
        return host.router().announced();
    }

    @Override
    public void remove(Waiter waiter) {
        Receiver receiver = receivers.remove(waiter);
        if (receiver != null) {
            host.router().remove(TopicPattern.of(waiter.pattern()), receiver);
        }
    }

    @Override
    public void start() {}

    @Override
    public CompletableFuture<?> caughtUp() {
        return CompletableFuture.completedFuture(true);
    }

    @Override
    public void close() {
        List.copyOf(receivers.keySet()).forEach(this::remove);
    }
}
