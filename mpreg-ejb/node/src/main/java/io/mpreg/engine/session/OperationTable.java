package io.mpreg.engine.session;

import io.mpreg.engine.gate.Action;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.session.admin.BreakerOperations;
import io.mpreg.engine.session.admin.ClusterOperations;
import io.mpreg.engine.session.admin.FederationOperations;
import io.mpreg.engine.session.admin.MonitorOperations;
import io.mpreg.engine.session.admin.ReplicaOperations;
import io.mpreg.engine.session.admin.RouteOperations;
import io.mpreg.engine.session.admin.ScheduleOperations;
import io.mpreg.engine.session.admin.SecurityOperations;
import io.mpreg.engine.session.cache.CacheOperations;
import io.mpreg.engine.session.core.OperationContext;
import io.mpreg.engine.session.core.OperationRow;
import io.mpreg.engine.session.core.OperationRows;
import io.mpreg.engine.session.core.SessionCore;
import io.mpreg.engine.session.lock.LockOperations;
import io.mpreg.engine.session.queue.ConsumerOperations;
import io.mpreg.engine.session.queue.DeclarationOperations;
import io.mpreg.engine.session.queue.MessageOperations;
import io.mpreg.engine.session.queue.QueueOperations;
import io.mpreg.engine.session.queue.SendOperations;
import io.mpreg.engine.session.queue.StreamOperations;
import io.mpreg.engine.session.queue.TemporaryOperations;
import io.mpreg.engine.session.queue.TransactionOperations;
import io.mpreg.engine.session.rpc.CallOperations;
import io.mpreg.engine.session.rpc.ProviderOperations;
import io.mpreg.engine.session.spi.SessionClient;
import io.mpreg.engine.session.topic.TopicOperations;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The operations of the protocol by name. Each system adds its own rows.
 *
 * <p><b>Threads.</b> Immutable.
 */
public final class OperationTable {

    public static final OperationTable ALL = new OperationTable();

    private final Map<String, OperationRow> rows = new HashMap<>();
    private final Map<String, Action> actions;

    private OperationTable() {
        OperationRows<OperationContext> all = OperationRows.into(rows);
        // Only sessions run rows; the packages of the systems cannot name their class.
        OperationRows<SessionHandlers> handlers = all.on(SessionHandlers.class::cast);
        OperationRows<SessionCore> session = handlers.on(SessionHandlers::core);
        OperationRows<SessionClient> client = all.on(OperationContext::client);

        SessionOperations.operations(handlers);
        TopicOperations.operations(handlers.on(SessionHandlers::topics));

        QueueOperations.operations(client.on(SessionClient::queues));
        TemporaryOperations.operations(handlers.on(SessionHandlers::temporaries));
        SendOperations.operations(session);
        MessageOperations.operations(all);
        StreamOperations.operations(all);
        ConsumerOperations.operations(handlers.on(SessionHandlers::consumers));
        TransactionOperations.operations(client.on(SessionClient::transactions));
        CacheOperations.operations(handlers.on(SessionHandlers::cache));

        LockOperations.operations(handlers.on(SessionHandlers::locks));

        CallOperations.operations(client.on(SessionClient::rpc));
        ProviderOperations.operations(handlers.on(SessionHandlers::providers));

        ReplicaOperations.operations(client.on(SessionClient::replicas));
        ScheduleOperations.operations(client.on(SessionClient::schedules));
        ScheduleOperations.declarations(session);
        DeclarationOperations.operations(client.on(SessionClient::declarations));
        RouteOperations.operations(client);
        MonitorOperations.operations(all);
        ClusterOperations.operations(client);
        FederationOperations.operations(client.on(SessionClient::federation));
        BreakerOperations.operations(all);
        SecurityOperations.operations(all);

        actions = Collections.unmodifiableMap(all.actions());
    }

    /** Returns the action of each operation that has one, by name. */
    public Map<String, Action> actions() {
        return actions;
    }

    /** Makes the checks of a session for a caller who does an operation's work by other means. */
    public void authorize(Permissions permissions, String op) {
        Objects.requireNonNull(rows.get(op), op).authorize(permissions);
    }

    @Nullable OperationRow find(String op) {
        return rows.get(op);
    }

    Set<String> names() {
        return rows.keySet();
    }
}
