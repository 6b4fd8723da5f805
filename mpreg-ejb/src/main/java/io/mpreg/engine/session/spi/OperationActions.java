package io.mpreg.engine.session.spi;

import io.mpreg.engine.gate.Action;
import io.mpreg.engine.gate.Permissions;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * The action of each operation of the protocol.
 *
 * <p>A session checks {@link Action#MONITOR} and {@link Action#TRANSPORT} on the operation's name.
 * The systems check the other actions, because they know the topics and names.
 */
public final class OperationActions {
    /** Operations that touch only the session itself. */
    private static final Set<String> OWN_SESSION = Set.of("hello", "ping", "credit");

    private static final Map<String, Action> ACTIONS = table();

    private OperationActions() {}

    private static Map<String, Action> table() {
        Map<String, Action> table = new HashMap<>();
        put(table, Action.PUBLISH, "publish");
        put(table, Action.SUBSCRIBE, "subscribe unsubscribe subscription.deny latest");
        put(table, Action.SEND, "queue.send queue.sendVia");
        put(table, Action.CONSUME, "queue.consume queue.cancel queue.ack queue.nack queue.extend");
        put(table, Action.BROWSE, "queue.browse queue.dlq.list queue.info");
        put(table, Action.ADMINISTER, "queue.create queue.delete queue.purge queue.pause");
        put(table, Action.ADMINISTER, "queue.resume queue.bind queue.unbind queue.dlq.redrive");
        put(table, Action.ADMINISTER, "queue.dlq.purge cache.region cache.region.remove");
        put(table, Action.CALL, "rpc.call rpc.submit rpc.result rpc.explain rpc.monitor");
        put(table, Action.REGISTER, "rpc.register rpc.unregister rpc.return rpc.progress");
        put(table, Action.CANCEL, "rpc.cancel");
        put(table, Action.MONITOR, "cluster.replicas");
        put(table, Action.TRANSPORT, "cluster.replicas.place cluster.replicas.replace");
        put(table, Action.TRANSPORT, "cluster.replicas.rebalance");
        put(table, Action.CACHE_READ, "cache.get cache.getAll cache.scan cache.stats cache.check");
        put(
                table,
                Action.CACHE_WRITE,
                "cache.put cache.putAll cache.remove cache.invalidate cache.atomic");
        put(table, Action.CACHE_WRITE, "cache.structure cache.release cache.clear cache.warm");
        put(table, Action.MONITOR, "monitor.health monitor.metrics monitor.timeline");
        put(table, Action.MONITOR, "monitor.search monitor.pairs monitor.active");
        put(table, Action.MONITOR, "monitor.alerts monitor.members transport.requests");
        put(table, Action.MONITOR, "queue.list rpc.list rpc.active rpc.analytics");
        put(table, Action.MONITOR, "route.explain route.stats route.policies");
        put(table, Action.MONITOR, "cluster.members cluster.catalog cluster.registry");
        put(table, Action.TRANSPORT, "cluster.forget cluster.recover");
        put(table, Action.MONITOR, "federation.status federation.rules federation.plan");
        put(table, Action.TRANSPORT, "federation.rule.put federation.rule.remove");
        put(table, Action.TRANSPORT, "federation.breaker");
        put(table, Action.MONITOR, "transport.breakers session.list security.rules");
        put(table, Action.TRANSPORT, "transport.breaker session.end");
        put(table, Action.TRANSPORT, "route.policy.put route.policy.remove");
        put(table, Action.ADMINISTER, "queue.configure");
        // Each deferred operation needs its own action, and another owner's transaction TRANSPORT.
        put(table, Action.SEND, "transaction.check transaction.prepare transaction.deliver");
        put(table, Action.SEND, "transaction.commit transaction.rollback");
        put(table, Action.BROWSE, "transaction.list transaction.get");
        return Map.copyOf(table);
    }

    private static void put(Map<String, Action> table, Action action, String operations) {
        for (String op : operations.split(" ", -1)) {
            table.put(op, action);
        }
    }

    /** Returns the operations that have an action. */
    public static Map<String, Action> all() {
        return ACTIONS;
    }

    /**
     * Makes the checks that need only the operation's name. An operation that the table lacks is
     * for operators.
     */
    public static void authorize(Permissions permissions, String op) {
        if (permissions.isUnrestricted() || OWN_SESSION.contains(op)) {
            return;
        }
        Action action = ACTIONS.getOrDefault(op, Action.TRANSPORT);
        boolean byOperation =
                switch (action) {
                    case MONITOR, TRANSPORT -> true;
                    case SUBSCRIBE, CALL, CANCEL -> false;
                    default -> permissions.isPage();
                };
        if (byOperation) {
            permissions.authorize(action, op);
        }
    }
}
