package io.mpreg.engine.session;

import io.mpreg.engine.session.admin.BreakerOperations;
import io.mpreg.engine.session.admin.ClusterOperations;
import io.mpreg.engine.session.admin.FederationOperations;
import io.mpreg.engine.session.admin.MonitorOperations;
import io.mpreg.engine.session.admin.ReplicaOperations;
import io.mpreg.engine.session.admin.RouteOperations;
import io.mpreg.engine.session.admin.SecurityOperations;
import io.mpreg.engine.session.cache.CacheOperations;
import io.mpreg.engine.session.core.BreakerRule;
import io.mpreg.engine.session.core.OperationRegistry;
import io.mpreg.engine.session.core.ProtocolOperation;
import io.mpreg.engine.session.core.RequestFields;
import io.mpreg.engine.session.queue.ConsumerOperations;
import io.mpreg.engine.session.queue.QueueOperations;
import io.mpreg.engine.session.queue.TransactionOperations;
import io.mpreg.engine.session.rpc.CallOperations;
import io.mpreg.engine.session.rpc.ProviderOperations;
import io.mpreg.engine.session.spi.OperationActions;
import io.mpreg.engine.session.topic.TopicOperations;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The operations of the protocol by name.
 *
 * <p><b>Threads.</b> Immutable once it is built.
 */
final class OperationTable {

    private static final Set<String> FINISHING =
            Set.of(
                    "credit",
                    "unsubscribe",
                    "queue.ack",
                    "queue.nack",
                    "queue.extend",
                    "queue.cancel",
                    "transaction.commit",
                    "transaction.rollback",
                    "rpc.cancel",
                    "rpc.progress",
                    "rpc.return",
                    "rpc.unregister");

    private static BreakerRule rule(String op) {
        if (op.equals("hello") || op.equals("ping") || op.startsWith("transport.")) {
            return BreakerRule.ALWAYS;
        }
        return op.startsWith("monitor.") || op.startsWith("session.") || FINISHING.contains(op)
                ? BreakerRule.UNLESS_FORCED
                : BreakerRule.IF_ALLOWED;
    }

    private final Map<String, Entry> entries = new HashMap<>();

    static OperationTable all() {
        OperationTable all = new OperationTable();
        SessionOperations.operations(all.on(Function.identity()));
        TopicOperations.operations(all.on(SessionHandlers::topics));
        QueueOperations.operations(all.on(SessionHandlers::session));
        ReplicaOperations.operations(all.on(handlers -> handlers.session().client().replicas()));
        ConsumerOperations.operations(all.on(SessionHandlers::consumers));
        TransactionOperations.operations(all.on(SessionHandlers::transactions));
        CallOperations.operations(all.on(handlers -> handlers.session().client().rpc()));
        ProviderOperations.operations(all.on(SessionHandlers::providers));
        CacheOperations.operations(all.on(SessionHandlers::cache));
        RouteOperations.operations(all.on(SessionHandlers::session));
        MonitorOperations.operations(all.on(SessionHandlers::session));
        ClusterOperations.operations(all.on(SessionHandlers::session));
        FederationOperations.operations(
                all.on(handlers -> handlers.session().client().federation()));
        FederationOperations.ruleChanges(all.on(handlers -> handlers.session().client()));
        BreakerOperations.operations(all.on(SessionHandlers::session));
        SecurityOperations.operations(all.on(SessionHandlers::session));
        return all;
    }

    /**
     * A registered operation.
     *
     * @param name its name, which all requests share
     * @param mayBlock whether it must run on a worker
     * @param rule its treatment while the breaker is open
     */
    record Entry(
            String name,
            ProtocolOperation<SessionHandlers> operation,
            BiPredicate<SessionHandlers, RequestFields> mayBlock,
            BreakerRule rule) {}

    @Nullable Entry find(String op) {
        return entries.get(op);
    }

    private <H> Group<H> on(Function<SessionHandlers, H> handler) {
        return new Group<>(handler);
    }

    Set<String> names() {
        return entries.keySet();
    }

    /** The operations of one handler. */
    private final class Group<H> implements OperationRegistry<H> {
        private final Function<SessionHandlers, H> handler;

        Group(Function<SessionHandlers, H> handler) {
            this.handler = handler;
        }

        @Override
        public Group<H> nonBlocking(String op, ProtocolOperation<H> operation) {
            return add(op, operation, (handlers, fields) -> false);
        }

        @Override
        public Group<H> blocking(String op, ProtocolOperation<H> operation) {
            return add(op, operation, (handlers, fields) -> true);
        }

        @Override
        public Group<H> blockingIf(
                String op, BiPredicate<H, RequestFields> mayBlock, ProtocolOperation<H> operation) {
            return add(
                    op,
                    operation,
                    (handlers, fields) -> mayBlock.test(handler.apply(handlers), fields));
        }

        private Group<H> add(
                String op,
                ProtocolOperation<H> operation,
                BiPredicate<SessionHandlers, RequestFields> mayBlock) {
            ProtocolOperation<SessionHandlers> bound =
                    (handlers, fields, answer) -> {
                        OperationActions.authorize(handlers.session().permissions(), op);
                        operation.run(handler.apply(handlers), fields, answer);
                    };
            if (entries.put(op, new Entry(op, bound, mayBlock, rule(op))) != null) {
                throw new IllegalStateException("operation '" + op + "' is registered twice");
            }
            return this;
        }
    }
}
