package io.mpreg.engine.system;

import io.mpreg.api.MpregSystem;
import io.mpreg.api.codec.Codecs;
import io.mpreg.engine.cache.spi.InvalidationTrigger;
import io.mpreg.engine.declaration.ApplicationOutboxes;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.monitor.NodeMonitor;
import io.mpreg.engine.pubsub.spi.FunctionQueue;
import io.mpreg.engine.queue.QueueEngine;
import io.mpreg.engine.queue.spi.LongRetries;
import io.mpreg.engine.rpc.RpcEngine;
import io.mpreg.engine.rpc.RpcNeighbours;
import io.mpreg.engine.rpc.spi.DurableSettings;
import io.mpreg.engine.rpc.spi.TriggerTopics;
import java.util.Optional;
import java.util.function.Function;

/**
 * The calls of a node. Topics trigger them, queues store the durable ones, and the cache keeps
 * their results.
 */
public record CallSystem(RpcEngine engine, ApplicationOutboxes outboxes) implements AutoCloseable {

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
        ApplicationOutboxes outboxes =
                new ApplicationOutboxes(
                        node.registry(),
                        node.cluster(),
                        node.info().node(),
                        node.platform().clock(),
                        node.platform().timers());
        RpcNeighbours neighbours =
                new RpcNeighbours(
                        new TriggerTopics(
                                topics.exchange()::client,
                                functionQueues(node, topics),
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
                        topics.exchange().collectors(),
                        new LongRetries(settings.queue().longBackoff()),
                        Optional.of(outboxes));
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
        topics.exchange().standIns(engine.storeTriggers(node.registry()));
        engine.gauges(monitor::gauge);
        monitor.activities().add(MpregSystem.RPC, engine::activities);
        return new CallSystem(engine, outboxes);
    }

    private static Function<String, Optional<FunctionQueue>> functionQueues(
            NodeServices node, TopicSystem topics) {
        DurableSettings durable = node.settings().rpc().durable();
        double userShare = node.settings().gate().access().userShare();
        Function<String, FunctionQueue> queues =
                topics.exchange()
                        .functionQueues(
                                new FunctionQueue.Limits(
                                        durable.maxCalls(),
                                        (int) Math.ceil(durable.maxCalls() * userShare),
                                        node.settings().queue().maxBytes(),
                                        durable.resultTime(),
                                        Optional.of(durable.lifetime())
                                                .filter(time -> durable.dropsTriggered())));
        return queues.andThen(Optional::of);
    }

    @Override
    public void close() {
        engine.close();
    }
}
