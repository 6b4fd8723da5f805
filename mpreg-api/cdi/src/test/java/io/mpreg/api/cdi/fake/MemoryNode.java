package io.mpreg.api.cdi.fake;

import io.mpreg.api.Attachment;
import io.mpreg.api.MpregClient;
import io.mpreg.api.NodeInfo;
import io.mpreg.api.cache.CacheClient;
import io.mpreg.api.codec.ValueCodec;
import io.mpreg.api.lock.LockClient;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.rpc.RpcClient;
import io.mpreg.api.schedule.ScheduleClient;
import io.mpreg.api.schedule.ScheduleSpec;
import io.mpreg.api.spi.MpregNode;
import io.mpreg.api.spi.NodeRegistry;
import io.mpreg.api.topic.TopicClient;
import io.mpreg.api.transaction.TransactionClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** A fake node that records registrations and works on the calling thread. */
public final class MemoryNode implements MpregNode, AutoCloseable {

    private static final long TIMEOUT_S = 20;

    public final MemoryTransactions transactions = new MemoryTransactions();
    public final MemoryRpc rpc = new MemoryRpc(this);
    public final MemoryTopics topics = new MemoryTopics(this);
    public final MemoryLocks locks = new MemoryLocks(this);
    public final MemoryQueues queues = new MemoryQueues(this);

    /** The lists of schedules that applications have declared. */
    public final BlockingQueue<List<ScheduleSpec>> declarations = new LinkedBlockingQueue<>();

    public final Map<String, MemoryCache> caches = new ConcurrentHashMap<>();
    final List<String> registered = new ArrayList<>();
    private final BlockingQueue<String> arrivals = new LinkedBlockingQueue<>();
    private final BlockingQueue<String> departures = new LinkedBlockingQueue<>();
    private final String name;
    public final List<String> stopped = new ArrayList<>();

    public MemoryNode(String name) {
        this.name = name;
    }

    /** Creates a node and publishes it in the registry. */
    public static MemoryNode published(String name) {
        MemoryNode node = new MemoryNode(name);
        NodeRegistry.publish(node);
        return node;
    }

    @Override
    public void close() {
        NodeRegistry.withdraw(this);
    }

    /** Waits for the next registration and returns its description. */
    public String awaitRegistration() throws InterruptedException {
        String what = arrivals.poll(TIMEOUT_S, TimeUnit.SECONDS);
        if (what == null) {
            throw new AssertionError("nothing was registered, there is " + registered());
        }
        return what;
    }

    /** Waits until a registration is closed and returns its description. */
    public String awaitRemoval() throws InterruptedException {
        String what = departures.poll(TIMEOUT_S, TimeUnit.SECONDS);
        if (what == null) {
            throw new AssertionError("nothing was taken back, there is " + registered());
        }
        return what;
    }

    public List<String> registered() {
        synchronized (registered) {
            return registered.stream().sorted().toList();
        }
    }

    void add(String what) {
        synchronized (registered) {
            registered.add(what);
        }
        arrivals.add(what);
    }

    void remove(String what) {
        synchronized (registered) {
            registered.remove(what);
        }
        departures.add(what);
    }

    @Override
    public void left(String application) {
        stopped.add(application + " with registrations " + registered());
    }

    @Override
    public NodeInfo info() {
        return new NodeInfo(name, "test", "0");
    }

    @Override
    public MpregClient client(String application, ValueCodec codec) {
        return client(application, codec, Runnable::run);
    }

    @Override
    public MpregClient client(String application, ValueCodec codec, Executor context) {
        return Partial.of(MpregClient.class, new Client(codec, context));
    }

    @Override
    public Consumer<byte[]> connect(String application, Consumer<byte[]> inbound) {
        throw new UnsupportedOperationException();
    }

    /** The client methods that the tests need. */
    @SuppressWarnings("UnusedMethod") // called by reflection through Partial
    private final class Client {
        private final ValueCodec codec;
        private final Executor context;

        Client(ValueCodec codec, Executor context) {
            this.codec = codec;
            this.context = context;
        }

        NodeInfo node() {
            return info();
        }

        Attachment attachment() {
            return Attachment.SHARED;
        }

        TransactionClient transactions() {
            return transactions.client();
        }

        LockClient locks() {
            return Partial.of(LockClient.class, locks);
        }

        ScheduleClient schedules() {
            return Partial.of(ScheduleClient.class, this);
        }

        List<String> declare(String unusedApplication, List<ScheduleSpec> specs) {
            declarations.add(specs);
            return List.of();
        }

        RpcClient rpc() {
            return Partial.of(RpcClient.class, rpc.client(codec, context));
        }

        TopicClient topics() {
            return Partial.of(TopicClient.class, topics.client(codec, context));
        }

        QueueClient queues() {
            return Partial.of(QueueClient.class, queues.client(codec, context));
        }

        CacheClient cache(String region) {
            return Partial.of(
                    CacheClient.class,
                    caches.computeIfAbsent(region, MemoryCache::new).client(codec));
        }
    }
}
