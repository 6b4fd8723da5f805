package io.mpreg.engine.system;

import io.mpreg.engine.cache.spi.CacheSettings;
import io.mpreg.engine.cluster.spi.ClusterSettings;
import io.mpreg.engine.federation.spi.FederationSettings;
import io.mpreg.engine.gate.GateSettings;
import io.mpreg.engine.journal.spi.JournalSettings;
import io.mpreg.engine.lock.LockSettings;
import io.mpreg.engine.monitor.MonitorSettings;
import io.mpreg.engine.pubsub.spi.PubSubSettings;
import io.mpreg.engine.queue.spi.QueueEngineSettings;
import io.mpreg.engine.route.RouterSettings;
import io.mpreg.engine.rpc.spi.RpcSettings;
import io.mpreg.engine.schedule.ScheduleSettings;
import io.mpreg.engine.session.spi.SessionSettings;
import java.nio.file.Path;
import java.util.Optional;

/**
 * All settings of a node.
 *
 * @param identity the ids of node and cluster
 * @param data {@code mpreg.node.data-dir}: the folder for durable data, which no other node may
 *     use. Quotes, {@code ~} and {@code $NAME} are refused, so write {@code ${user.home}}. Default:
 *     {@code mpreg} in WildFly's data folder, {@code mpreg-data} in Open Liberty's output folder.
 * @param memory {@code mpreg.node.memory}: the heap budget for cached values, waiting messages,
 *     backlog and replies, as a share ({@code 40%} or {@code 0.4}) or a size. Beyond it, cache and
 *     backlog shrink, and requests fail with {@code MPREG-1429}. Default: 40%.
 * @param gate the limits of all requests
 * @param router the settings of the router
 * @param rpc the limits of RPC
 * @param pubSub the limits of pub/sub
 * @param queue the limits and defaults of queues
 * @param journal the sizes of the queues' journal
 * @param cache the limits of the cache
 * @param schedules the limits of schedules
 * @param monitor the recording of events
 * @param session the limits of connections
 * @param idempotency {@code mpreg.transport.idempotency-key}: the effect of that header of REST.
 *     With {@code DEDUPE}, a used key marks a repetition. {@code STRICT} also refuses a send with
 *     another payload, and {@code IGNORE} is the behaviour of 0.4.0. See {@code
 *     docs/how-to/http.md#repeat-a-request}.
 * @param cluster the settings of gossip and links
 * @param federation the links and rules to other clusters; empty for an isolated cluster
 */
public record NodeSettings(
        NodeIdentity identity,
        Path data,
        long memory,
        GateSettings gate,
        RouterSettings router,
        RpcSettings rpc,
        PubSubSettings pubSub,
        QueueEngineSettings queue,
        JournalSettings journal,
        CacheSettings cache,
        ScheduleSettings schedules,
        LockSettings locks,
        MonitorSettings monitor,
        SessionSettings session,
        IdempotencyMode idempotency,
        ClusterSettings cluster,
        Optional<FederationSettings> federation) {

    /** Returns a copy with federation. */
    public NodeSettings federated(FederationSettings with) {
        return new NodeSettings(
                identity,
                data,
                memory,
                gate,
                router,
                rpc,
                pubSub,
                queue,
                journal,
                cache,
                schedules,
                locks,
                monitor,
                session,
                idempotency,
                cluster,
                Optional.of(with));
    }

    /** Two fifths of the heap. */
    public static long defaultMemory() {
        return Runtime.getRuntime().maxMemory() / 5 * 2;
    }

    /** Returns the default settings for a node with this identity and data folder. */
    public static NodeSettings defaults(NodeIdentity identity, Path data) {
        return new NodeSettings(
                identity,
                data,
                defaultMemory(),
                GateSettings.defaults(),
                RouterSettings.defaults(),
                RpcSettings.defaults(),
                PubSubSettings.defaults(),
                QueueEngineSettings.defaults(),
                JournalSettings.defaults(),
                CacheSettings.defaults(),
                ScheduleSettings.defaults(),
                LockSettings.defaults(),
                MonitorSettings.defaults(),
                SessionSettings.defaults(),
                IdempotencyMode.DEDUPE,
                ClusterSettings.defaults(),
                Optional.empty());
    }
}
