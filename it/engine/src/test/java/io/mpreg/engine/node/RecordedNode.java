package io.mpreg.engine.node;

import io.mpreg.api.MpregClient;
import io.mpreg.api.NodeInfo;
import io.mpreg.api.cache.CacheClient;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.codec.ValueCodec;
import io.mpreg.api.monitor.MonitorClient;
import io.mpreg.api.spi.BridgePublication;
import io.mpreg.api.spi.MpregNode;
import io.mpreg.api.topic.TopicClient;
import io.mpreg.client.ClientThreads;
import io.mpreg.client.MpregClients;
import io.mpreg.client.RemoteMpregClient;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.queue.spi.client.NodeQueueClient;
import io.mpreg.engine.rpc.spi.SessionRpc;
import io.mpreg.engine.session.PayloadCodec;
import io.mpreg.engine.session.Session;
import io.mpreg.engine.session.Sessions;
import io.mpreg.engine.session.spi.SessionClient;
import io.mpreg.engine.session.spi.SessionSettings;
import io.mpreg.engine.system.NodeIdentity;
import io.mpreg.engine.system.NodeSettings;
import io.mpreg.executor.ServerPlatform;
import io.mpreg.executor.WorkerSettings;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** A whole node that records the arguments with which its sessions call its systems. */
final class RecordedNode implements AutoCloseable {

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
    private final ServerPlatform platform;
    private final Systems systems;
    private final Sessions sessions;
    private final BridgePublication bridge;

    RecordedNode(Path data) {
        NodeSettings settings = NodeSettings.defaults(new NodeIdentity("recorded", "lab"), data);
        NodeInfo info = settings.identity().info();
        platform = new ServerPlatform(WorkerSettings.defaults(), Thread::new);
        systems = Systems.open(settings, platform.platform(), Optional.empty(), Optional.empty());
        sessions =
                new Sessions(
                        SessionSettings.defaults(),
                        info,
                        platform.platform(),
                        systems.ulids(),
                        systems.monitor(),
                        systems.memory(),
                        this::client);
        bridge = BridgePublication.publish(new Bridged(info));
    }

    private SessionClient client(Caller caller) {
        Executor workers = platform.platform().workers();
        ClientContext context =
                new ClientContext(caller, new PayloadCodec(), systems.gate(), workers);
        return recorded(new NodeClient(systems, context, workers, workers), SessionClient.class);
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

    /** A client of this node that speaks the protocol. */
    RemoteMpregClient connect() {
        return MpregClients.bridge(
                "options", Codecs.standard(getClass().getClassLoader()), ClientThreads.own());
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
            for (Object argument : call.arguments()) {
                if (type.isInstance(argument) && wanted.test(type.cast(argument))) {
                    return type.cast(argument);
                }
            }
        }
    }

    @Override
    public void close() {
        bridge.close();
        sessions.close();
        systems.close();
        platform.close();
    }

    /** This node for clients in this process. */
    private final class Bridged implements MpregNode {

        private final NodeInfo info;

        Bridged(NodeInfo info) {
            this.info = info;
        }

        @Override
        public NodeInfo info() {
            return info;
        }

        @Override
        public MpregClient client(String application, ValueCodec codec) {
            throw new UnsupportedOperationException("only sessions are recorded");
        }

        @Override
        public MpregClient client(String application, ValueCodec codec, Executor context) {
            throw new UnsupportedOperationException("only sessions are recorded");
        }

        @Override
        public Consumer<byte[]> connect(String application, Consumer<byte[]> inbound) {
            Session session = sessions.open(Caller.local(application), new BridgeChannel(inbound));
            return frame -> {
                if (frame.length > 0) {
                    session.frame(frame);
                } else {
                    session.closed("the client is closed");
                }
            };
        }
    }
}
