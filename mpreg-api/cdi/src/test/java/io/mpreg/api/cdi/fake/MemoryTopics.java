package io.mpreg.api.cdi.fake;

import io.mpreg.api.Headers;
import io.mpreg.api.Message;
import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import io.mpreg.api.codec.ValueCodec;
import io.mpreg.api.topic.MessageListener;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.PublishReceipt;
import io.mpreg.api.topic.Subscription;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.wire.topic.KeptListener;
import java.lang.reflect.Type;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;

/** The topics of a {@link MemoryNode}. */
public final class MemoryTopics {

    private static final Ulid ID = Ulid.parse("01ARZ3NDEKTSV4RRFFQ69G5FAV");

    public final List<Throwable> failures = new CopyOnWriteArrayList<>();
    private final MemoryNode node;
    private final List<Registered> registered = new CopyOnWriteArrayList<>();
    private int number;

    MemoryTopics(MemoryNode node) {
        this.node = node;
    }

    Object client(ValueCodec codec, Executor context) {
        return new Client(codec, context);
    }

    /** Returns the options of the subscription to a pattern. */
    public SubscriptionSpec spec(String pattern) {
        return registered.stream()
                .map(Registered::spec)
                .filter(spec -> spec.patterns().contains(pattern))
                .findFirst()
                .orElseThrow();
    }

    /**
     * Returns a step that calls the listener of a pattern, also after its subscription has ended.
     */
    public Runnable lateMessage(String pattern, Payload payload) {
        Registered entry =
                registered.stream()
                        .filter(one -> one.spec().patterns().contains(pattern))
                        .findFirst()
                        .orElseThrow();
        return () -> deliver(entry, pattern, payload);
    }

    public int publish(String topic, Payload payload) {
        int matched = 0;
        for (Registered entry : registered) {
            if (entry.spec().patterns().stream().anyMatch(p -> matches(p, topic))) {
                entry.context().execute(() -> deliver(entry, topic, payload));
                matched++;
            }
        }
        return matched;
    }

    private static boolean matches(String pattern, String topic) {
        return topic.matches(pattern.replace(".", "\\.").replace("*", "[^.]+").replace("#", ".*"));
    }

    private void deliver(Registered entry, String topic, Payload payload) {
        try {
            Object body = entry.codec().decode(payload, entry.type());
            KeptListener.call(
                    entry.listener(),
                    new Message<>(ID, topic, body, payload, Headers.NONE, Instant.EPOCH, false),
                    entry.spec().persistent());
        } catch (Exception e) {
            failures.add(e);
        }
    }

    private record Registered(
            String id,
            SubscriptionSpec spec,
            Type type,
            MessageListener<Object> listener,
            ValueCodec codec,
            Executor context,
            CompletableFuture<Void> ended) {}

    /** The client methods that the tests need. */
    @SuppressWarnings("UnusedMethod") // called by reflection through Partial
    private final class Client {
        private final ValueCodec codec;
        private final Executor context;

        Client(ValueCodec codec, Executor context) {
            this.codec = codec;
            this.context = context;
        }

        PublishReceipt publish(Publication publication) {
            int matched =
                    MemoryTopics.this.publish(
                            publication.topic(), codec.encode(publication.payload()));
            return new PublishReceipt(ID, ID.toString(), matched);
        }

        @SuppressWarnings("unchecked") // the type belongs to the listener
        Subscription subscribe(SubscriptionSpec spec, Type type, MessageListener<?> listener) {
            String id = spec.id().orElseGet(() -> "s" + number++);
            Registered entry =
                    new Registered(
                            id,
                            spec,
                            type,
                            (MessageListener<Object>) listener,
                            codec,
                            context,
                            new CompletableFuture<>());
            registered.add(entry);
            String what = "subscription " + String.join(",", spec.patterns());
            node.add(what);
            return new Subscription() {
                @Override
                public int replayed() {
                    return 0;
                }

                @Override
                public void request(int messages) {}

                @Override
                public CompletionStage<Void> ended() {
                    return entry.ended();
                }

                @Override
                public boolean unsubscribe() {
                    entry.ended().complete(null);
                    node.remove(what);
                    return registered.remove(entry);
                }

                @Override
                public String id() {
                    return id;
                }
            };
        }
    }
}
