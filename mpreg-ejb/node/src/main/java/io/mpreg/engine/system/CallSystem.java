package io.mpreg.engine.system;

import io.mpreg.api.MpregSystem;
import io.mpreg.api.codec.Codecs;
import io.mpreg.engine.cache.spi.InvalidationTrigger;
import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.monitor.NodeMonitor;
import io.mpreg.engine.queue.QueueEngine;
import io.mpreg.engine.rpc.RpcEngine;
import io.mpreg.engine.rpc.RpcNeighbours;
import io.mpreg.engine.rpc.spi.TriggerTopics;
import java.util.Optional;

/**
 * The calls of a node. Topics trigger them, queues store the durable ones, and the cache keeps
 * their results.
 */
public record CallSystem(RpcEngine engine) implements AutoCloseable {

    /** Opens RPC and resumes the durable requests that were stored before a restart. */
    public static CallSystem open(
            NodeServices node,
            RouterSystem routing,
            CacheSystem cache,
            QueueSystem queueing,
            TopicSystem topics) {
        NodeSettings settings = node.settings();
        NodeMonitor monitor = node.monitor();
        QueueEngine queues = queueing.engine();
        RpcNeighbours neighbours =
                new RpcNeighbours(
                        new TriggerTopics(
                                topics.exchange()::client,
                                settings.router().topicRpc(),
                                settings.router().maxHops()),
                        Optional.of(queues::client),
                        new CachedResults(
                                cache.engine(), node.context(Caller.NODE, Codecs.plain())),
                        node.cluster()
                                .map(
                                        members ->
                                                new RpcNeighbours.Members(
                                                        members, queues.leaders())),
                        topics.exchange().collectors());
        RpcEngine engine =
                new RpcEngine(
                        settings.rpc(),
                        node.info(),
                        node.platform(),
                        node.ulids(),
                        routing.router(),
                        monitor,
                        node.memory(),
                        node.gate(),
                        neighbours);
        if (settings.cache().triggers().stream().anyMatch(InvalidationTrigger::isOfCommands)) {
            engine.publishCommandEnds();
        }
        topics.exchange()
                .standIns(
                        engine.storeTriggers(
                                node.registry(), node.cluster().map(Cluster::standing)));
        engine.gauges(monitor::gauge);
        monitor.activities().add(MpregSystem.RPC, engine::activities);
        return new CallSystem(engine);
    }

    @Override
    public void close() {
        engine.close();
    }
}
