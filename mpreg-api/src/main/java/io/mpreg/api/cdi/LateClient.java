package io.mpreg.api.cdi;

import io.mpreg.api.Attachment;
import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregClient;
import io.mpreg.api.NodeInfo;
import io.mpreg.api.cache.CacheClient;
import io.mpreg.api.monitor.MonitorClient;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.route.Explanation;
import io.mpreg.api.route.RouteKind;
import io.mpreg.api.route.RoutingClient;
import io.mpreg.api.rpc.RpcClient;
import io.mpreg.api.topic.TopicClient;

/** The injected client. Every operation goes to the current node. */
final class LateClient implements MpregClient {

    private final LateNode node;
    private final LateRpc rpc;
    private final LateTopics topics;
    private final LateQueues queues;
    private final LateMonitor monitor;
    private final LateRouting routing;

    LateClient(LateNode node) {
        this.node = node;
        this.rpc = new LateRpc(node);
        this.topics = new LateTopics(node);
        this.queues = new LateQueues(node);
        this.monitor = new LateMonitor(node);
        this.routing = new LateRouting(node);
    }

    @Override
    public RpcClient rpc() {
        return rpc;
    }

    @Override
    public TopicClient topics() {
        return topics;
    }

    @Override
    public QueueClient queues() {
        return queues;
    }

    @Override
    public CacheClient cache(String region) {
        return new LateCache(node, region);
    }

    @Override
    public MonitorClient monitor() {
        return monitor;
    }

    @Override
    public Explanation explain(String topic) {
        return node.client().explain(topic);
    }

    @Override
    public Explanation explain(String topic, RouteKind kind) {
        return node.client().explain(topic, kind);
    }

    @Override
    public Explanation explain(String topic, Guarantee guarantee) {
        return node.client().explain(topic, guarantee);
    }

    @Override
    public RoutingClient routing() {
        return routing;
    }

    @Override
    public NodeInfo node() {
        return node.client().node();
    }

    @Override
    public Attachment attachment() {
        return node.reach().way();
    }
}
