package io.mpreg.api.cdi.fake;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Headers;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import io.mpreg.api.codec.ValueCodec;
import io.mpreg.api.queue.Consumer;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.DeliveryListener;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueInfo;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.Refusal;
import java.lang.reflect.Type;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/** The queues of a {@link MemoryNode}. */
public final class MemoryQueues {

    private static final Ulid ID = Ulid.parse("01ARZ3NDEKTSV4RRFFQ69G5FAV");

    private final MemoryNode node;
    private final List<Registered> registered = new CopyOnWriteArrayList<>();
    private final Set<String> created = ConcurrentHashMap.newKeySet();
    private final BlockingQueue<String> settled = new LinkedBlockingQueue<>();
    public final BlockingQueue<Duration> extensions = new LinkedBlockingQueue<>();
    private int number;

    /** The epoch of the next deliveries; 0 as for a queue that is no stream. */
    public volatile long epoch;

    /** The headers of the next deliveries. */
    public volatile Headers headers = Headers.NONE;

    /** The message id of the next deliveries. */
    public volatile Ulid messageId = ID;

    MemoryQueues(MemoryNode node) {
        this.node = node;
    }

    Object client(ValueCodec codec, Executor context) {
        return new Client(codec, context);
    }

    public ConsumerSpec spec(String queue) {
        return registered.stream()
                .map(Registered::spec)
                .filter(spec -> spec.queue().equals(queue))
                .findFirst()
                .orElseThrow();
    }

    /** Waits for the next settlement and returns its description. */
    public String awaitSettlement() throws InterruptedException {
        String next = settled.poll(20, TimeUnit.SECONDS);
        if (next == null) {
            throw new AssertionError("nothing was settled");
        }
        return next;
    }

    public boolean nothingSettled() {
        return settled.isEmpty();
    }

    public void deliver(String queue, Payload payload) {
        for (Registered entry : registered) {
            if (entry.spec().queue().equals(queue)) {
                entry.context().execute(() -> deliver(entry, queue, payload));
            }
        }
    }

    private void deliver(Registered entry, String queue, Payload payload) {
        Attempt attempt = new Attempt(queue, payload);
        try {
            attempt.body = entry.codec().decode(payload, entry.type());
            entry.listener().onDelivery(attempt);
        } catch (Exception e) {
            attempt.nack(String.valueOf(e.getMessage()));
        }
    }

    private record Registered(
            ConsumerSpec spec,
            Type type,
            DeliveryListener<Object> listener,
            ValueCodec codec,
            Executor context) {}

    /** One attempt to deliver. */
    private final class Attempt implements Delivery<Object> {
        private final String queue;
        private final Payload payload;
        private final AtomicBoolean open = new AtomicBoolean(true);
        private Object body = "";
        private final long groupEpoch = epoch;
        private final Headers sentHeaders = headers;
        private final Ulid sentId = messageId;

        Attempt(String queue, Payload payload) {
            this.queue = queue;
            this.payload = payload;
        }

        @Override
        public String id() {
            return "d";
        }

        @Override
        public String queue() {
            return queue;
        }

        @Override
        public Ulid messageId() {
            return sentId;
        }

        @Override
        public Optional<String> topic() {
            return Optional.empty();
        }

        @Override
        public Object body() {
            return body;
        }

        @Override
        public Payload payload() {
            return payload;
        }

        @Override
        public Headers headers() {
            return sentHeaders;
        }

        @Override
        public int attempt() {
            return 1;
        }

        @Override
        public Instant timestamp() {
            return Instant.EPOCH;
        }

        @Override
        public long epoch() {
            return groupEpoch;
        }

        @Override
        public CompletionStage<Boolean> ack() {
            return settle("ack " + payload.text());
        }

        @Override
        public CompletionStage<Boolean> nack(Refusal refusal) {
            return refusal.equals(Refusal.release())
                    ? settle("release " + payload.text())
                    : settle("nack " + payload.text() + " " + refusal.reason());
        }

        @Override
        public CompletionStage<Boolean> extend(Duration time) {
            extensions.add(time);
            return CompletableFuture.completedFuture(true);
        }

        private CompletionStage<Boolean> settle(String how) {
            boolean first = open.compareAndSet(true, false);
            if (first) {
                settled.add(how);
            }
            return CompletableFuture.completedFuture(first);
        }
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

        Optional<QueueInfo> info(String unusedQueue) {
            return Optional.empty();
        }

        void bind(QueueBinding binding) {
            created.add(binding.queue());
        }

        boolean create(QueueSpec spec) {
            return created.add(spec.name());
        }

        @SuppressWarnings("unchecked") // the type belongs to the listener
        Consumer consume(ConsumerSpec spec, Type type, DeliveryListener<?> listener) {
            if (spec.queue().startsWith("new-") && !created.contains(spec.queue())) {
                throw MpregRequestException.notFound("queue", spec.queue());
            }
            if (spec.queue().startsWith("unknown-") && !created.contains(spec.queue())) {
                throw MpregException.of(ErrorCode.UNAVAILABLE, "this node is not current");
            }
            Registered entry =
                    new Registered(spec, type, (DeliveryListener<Object>) listener, codec, context);
            registered.add(entry);
            String id = spec.id().orElseGet(() -> "c" + number++);
            node.add("consumer " + spec.queue());
            return new Consumer() {
                @Override
                public String queue() {
                    return spec.queue();
                }

                @Override
                public void request(int deliveries) {}

                @Override
                public String id() {
                    return id;
                }

                @Override
                public void close() {
                    node.remove("consumer " + spec.queue());
                    registered.remove(entry);
                }
            };
        }
    }
}
