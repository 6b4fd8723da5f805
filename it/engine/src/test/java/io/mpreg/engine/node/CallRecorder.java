package io.mpreg.engine.node;

import io.mpreg.api.cache.CacheClient;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.monitor.MonitorClient;
import io.mpreg.api.topic.TopicClient;
import io.mpreg.client.RemoteMpregClient;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.memory.MemoryBudget;
import io.mpreg.engine.queue.spi.client.NodeQueueClient;
import io.mpreg.engine.rpc.spi.SessionRpc;
import io.mpreg.engine.session.PayloadCodec;
import io.mpreg.engine.session.Session;
import io.mpreg.engine.session.Sessions;
import io.mpreg.engine.session.spi.SessionClient;
import io.mpreg.engine.session.spi.SessionSettings;
import io.mpreg.engine.time.UlidSource;
import io.mpreg.wire.rpc.WorkflowForms;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Sessions on a {@link ThreadedNode} that record the arguments of their calls to its systems. */
final class CallRecorder implements AutoCloseable {

    /** A call of a system on behalf of a session. */
    record Call(String method, List<Object> arguments) {}

    private static final Set<Class<?>> SYSTEMS =
            Set.of(
                    SessionRpc.class,
                    TopicClient.class,
                    NodeQueueClient.class,
                    CacheClient.class,
                    MonitorClient.class);

    private final BlockingQueue<Call> calls = new LinkedBlockingQueue<>();
    private final ThreadedNode server;
    private final Sessions sessions;

    CallRecorder(Path data) {
        server = new ThreadedNode(data);
        sessions =
                new Sessions(
                        SessionSettings.defaults(),
                        server.node.info(),
                        server.platform,
                        new UlidSource(server.platform.clock(), new Random(1)),
                        server.node.monitor(),
                        new MemoryBudget(
                                server.node.settings().memory(), server.platform.workers()),
                        this::client);
    }

    private SessionClient client(Caller caller) {
        return recorded(
                server.node.client(caller, new PayloadCodec(), Runnable::run), SessionClient.class);
    }

    private <T> T recorded(Object target, Class<T> type) {
        return type.cast(
                Proxy.newProxyInstance(
                        type.getClassLoader(),
                        new Class<?>[] {type},
                        (proxy, method, arguments) -> {
                            calls.add(
                                    new Call(
                                            method.getName(),
                                            arguments == null
                                                    ? List.of()
                                                    : Arrays.asList(arguments)));
                            try {
                                Object result = method.invoke(target, arguments);
                                return SYSTEMS.contains(method.getReturnType())
                                        ? recorded(result, method.getReturnType())
                                        : result;
                            } catch (InvocationTargetException e) {
                                throw e.getCause();
                            }
                        }));
    }

    /** Returns a new bridged client whose calls are recorded. */
    RemoteMpregClient connect() {
        return server.client("options", Codecs.standard(getClass().getClassLoader()), this::open);
    }

    private Consumer<byte[]> open(Consumer<byte[]> inbound) {
        Session session = sessions.open(Caller.local("options"), new BridgeChannel(inbound));
        return frame -> {
            if (frame.length > 0) {
                session.frame(frame);
            } else {
                session.closed("the client is closed");
            }
        };
    }

    /** Forgets what was recorded. */
    void forget() {
        calls.clear();
    }

    /** The next argument of a kind that reaches a system; waits for it. */
    <T> T next(Class<T> type, Predicate<T> wanted) throws InterruptedException {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(10);
        while (true) {
            Call call = calls.poll(end - System.nanoTime(), TimeUnit.NANOSECONDS);
            if (call == null) {
                throw new AssertionError("no " + type.getSimpleName() + " has reached the node");
            }
            for (Object given : call.arguments()) {
                Object argument =
                        given instanceof WorkflowForms.Search search ? search.query() : given;
                if (type.isInstance(argument) && wanted.test(type.cast(argument))) {
                    return type.cast(argument);
                }
            }
        }
    }

    @Override
    public void close() {
        sessions.close();
        server.close();
    }
}
