package io.mpreg.engine.system;

import io.mpreg.api.queue.Durability;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.monitor.NodeMonitor;
import io.mpreg.engine.pubsub.Exchange;
import io.mpreg.engine.pubsub.ExchangeNeighbours;
import io.mpreg.engine.pubsub.ExchangeNeighbours.Members;
import io.mpreg.engine.pubsub.ExchangeStatistics;
import io.mpreg.engine.pubsub.spi.DropReason;
import io.mpreg.engine.pubsub.store.ReleasedNames;
import io.mpreg.engine.queue.QueueEngine;
import io.mpreg.engine.route.UnifiedRouter;
import io.mpreg.engine.session.PayloadCodec;
import java.util.Locale;
import java.util.Optional;
import java.util.function.ToLongFunction;

/**
 * The topics of a node. Guaranteed publications reach the queues that are bound to their topics.
 */
public record TopicSystem(Exchange exchange) implements AutoCloseable {

    /**
     * Opens the topics; the persistent names of an earlier release are queues when this returns.
     *
     * @throws io.mpreg.api.MpregStorageException if their data cannot be read or are in use
     */
    public static TopicSystem open(NodeServices node, RouterSystem routing, QueueSystem queues) {
        return OpenParts.allOrNone(parts -> open(node, routing.router(), queues.engine(), parts));
    }

    private static TopicSystem open(
            NodeServices node, UnifiedRouter router, QueueEngine queues, OpenParts parts) {
        NodeMonitor monitor = node.monitor();
        Optional<Members> members =
                node.cluster()
                        .map(
                                cluster ->
                                        new Members(
                                                cluster,
                                                queues.ownership().gate().orElseThrow(),
                                                router));
        ClientContext self = node.context(Caller.NODE, new PayloadCodec());
        Exchange exchange =
                new Exchange(
                        node.settings().pubSub(),
                        node.info(),
                        node.platform(),
                        node.ulids(),
                        router,
                        monitor,
                        node.memory(),
                        new ExchangeNeighbours(
                                Optional.of(queues::nonCreating),
                                Optional.of(queues.nonCreating(self)),
                                Optional.of(queues.subscriptions(self)),
                                members));
        parts.add(exchange);
        if (node.stores().isEmpty() && node.settings().pubSub().durability() != Durability.MEMORY) {
            ReleasedNames.migrate(
                    node.settings().data(), node.platform(), node.ulids(), exchange::restore);
        }
        registerGauges(monitor, exchange);
        return new TopicSystem(exchange);
    }

    private static void registerGauges(NodeMonitor monitor, Exchange exchange) {
        gauge(monitor, exchange, "subscriptions", ExchangeStatistics::subscriptions);
        gauge(monitor, exchange, "delivered", ExchangeStatistics::delivered);
        gauge(monitor, exchange, "failed", ExchangeStatistics::failed);
        gauge(monitor, exchange, "unreadable", ExchangeStatistics::unreadable);
        gauge(monitor, exchange, "unsaved", ExchangeStatistics::unsaved);
        gauge(monitor, exchange, "missedByQueues", ExchangeStatistics::missedByQueues);
        gauge(monitor, exchange, "ids.evicted", ExchangeStatistics::evictedIds);
        gauge(monitor, exchange, "backlog.messages", ExchangeStatistics::backlogMessages);
        gauge(monitor, exchange, "backlog.bytes", ExchangeStatistics::backlogBytes);
        exchange.clusterMetrics()
                .forEach(
                        (name, count) -> monitor.gauge("pubsub.cluster." + name, count::getAsLong));
        for (DropReason reason : DropReason.values()) {
            gauge(
                    monitor,
                    exchange,
                    "dropped." + reason.name().toLowerCase(Locale.ROOT),
                    statistics -> statistics.dropped().getOrDefault(reason, 0L));
        }
    }

    private static void gauge(
            NodeMonitor monitor,
            Exchange exchange,
            String name,
            ToLongFunction<ExchangeStatistics> number) {
        monitor.gauge("pubsub." + name, () -> number.applyAsLong(exchange.statistics()));
    }

    @Override
    public void close() {
        exchange.close();
    }
}
