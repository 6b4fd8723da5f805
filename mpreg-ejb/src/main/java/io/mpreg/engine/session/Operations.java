package io.mpreg.engine.session;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The operations of the protocol by name.
 *
 * <p><b>Threads.</b> Immutable once it is built.
 */
final class Operations {

    private static final Set<String> FINISHING =
            Set.of(
                    "credit",
                    "unsubscribe",
                    "queue.ack",
                    "queue.nack",
                    "queue.extend",
                    "queue.cancel",
                    "rpc.cancel",
                    "rpc.progress",
                    "rpc.return",
                    "rpc.unregister");

    private static BreakerRule rule(String op) {
        if (op.equals("hello") || op.equals("ping") || op.startsWith("transport.")) {
            return BreakerRule.ALWAYS;
        }
        return op.startsWith("monitor.") || FINISHING.contains(op)
                ? BreakerRule.FINISHES
                : BreakerRule.BREAKER;
    }

    private final Map<String, Entry> entries = new HashMap<>();

    /** All there are. */
    static Operations all() {
        Operations all = new Operations();
        GreetingDesk.operations(all.on(Function.identity()));
        TopicDesk.operations(all.on(Desks::topics));
        QueueDesk.operations(all.on(Desks::session));
        ConsumerDesk.operations(all.on(Desks::consumers));
        CallDesk.operations(all.on(handlers -> handlers.session().client().rpc()));
        ProviderDesk.operations(all.on(Desks::providers));
        CacheDesk.operations(all.on(Desks::cache));
        RouteDesk.operations(all.on(Desks::session));
        MonitorDesk.operations(all.on(Desks::session));
        ClusterDesk.operations(all.on(Desks::session));
        LinkDesk.operations(all.on(Desks::session));
        return all;
    }

    /**
     * An operation.
     *
     * @param mayBlock whether it may wait for something, or takes long
     * @param rule what it needs while the breaker is open
     */
    record Entry(Operation<Desks> operation, boolean mayBlock, BreakerRule rule) {}

    @Nullable Entry find(String op) {
        return entries.get(op);
    }

    private <H> Group<H> on(Function<Desks, H> handler) {
        return new Group<>(handler);
    }

    Set<String> names() {
        return entries.keySet();
    }

    /** The operations of one handler. */
    private final class Group<H> implements OperationRegistry<H> {
        private final Function<Desks, H> handler;

        Group(Function<Desks, H> handler) {
            this.handler = handler;
        }

        @Override
        public Group<H> nonBlocking(String op, Operation<H> operation) {
            return add(op, operation, false);
        }

        @Override
        public Group<H> blocking(String op, Operation<H> operation) {
            return add(op, operation, true);
        }

        private Group<H> add(String op, Operation<H> operation, boolean mayBlock) {
            Operation<Desks> bound =
                    (handlers, fields, answer) ->
                            operation.run(handler.apply(handlers), fields, answer);
            if (entries.put(op, new Entry(bound, mayBlock, rule(op))) != null) {
                throw new IllegalStateException("operation '" + op + "' is registered twice");
            }
            return this;
        }
    }
}
