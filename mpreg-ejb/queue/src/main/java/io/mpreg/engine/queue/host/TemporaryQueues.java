package io.mpreg.engine.queue.host;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregLimitException;
import io.mpreg.api.queue.Durability;
import io.mpreg.api.queue.QueueSettings;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.QueueType;
import io.mpreg.api.queue.temporary.TemporaryQueue;
import io.mpreg.engine.gate.Action;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.gate.OpenRights;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.queue.live.Completions;
import io.mpreg.engine.queue.live.LiveQueue;
import io.mpreg.engine.queue.live.QueueArguments;
import io.mpreg.engine.queue.live.QueueContext;
import io.mpreg.engine.queue.spi.StoredQueue;
import io.mpreg.engine.queue.spi.client.SessionQueue;
import io.mpreg.engine.topic.TopicPattern;
import io.mpreg.wire.text.LogText;
import java.lang.System.Logger;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * The temporary queues of this node, each with its client.
 *
 * <p><b>Threads.</b> Thread-safe without a lock, because the end of a queue is reported under that
 * of {@link OwnQueues}. Whoever takes a handle out of the map ends it.
 */
public final class TemporaryQueues {
    private static final Logger LOG = System.getLogger(TemporaryQueues.class.getName());
    private static final int MAX_PER_CLIENT = 1_000;

    /** The time for which a queue waits for the next session of its client. */
    private static final Duration GRACE = Duration.ofSeconds(30);

    private static final int SECRET_BYTES = 16;

    private final QueueContext shared;
    private final OwnQueues own;
    private final SecureRandom random = new SecureRandom();
    private final Map<String, Handle> handles = new ConcurrentHashMap<>();

    public TemporaryQueues(ServedQueues served) {
        this.shared = served.shared();
        this.own = served.own();
        shared.watchDefinitions(this::changed);
    }

    /** Returns the error for a temporary queue that is not found. */
    public static MpregException ended(String queue) {
        return MpregException.of(
                ErrorCode.NOT_FOUND,
                "temporary queue '"
                        + queue
                        + "' does not exist: it has ended, or is on a node that this request cannot use; its client has to create another",
                Map.of("kind", "queue", "name", queue));
    }

    /** Creates the access of one client. */
    public Scope scope(ClientContext client) {
        return new Scope(client);
    }

    /** Ends the queues of an application in this JVM that has stopped. */
    public void left(String application) {
        handles.values().stream()
                .filter(handle -> !handle.isOfSession())
                .filter(handle -> handle.scope.client.caller().application().equals(application))
                .forEach(Handle::close);
    }

    private void changed(String name) {
        Handle handle = handles.get(name);
        if (handle != null && handle.queue.isClosed() && handles.remove(name, handle)) {
            handle.end(reason(handle.queue));
        }
    }

    private MpregException reason(LiveQueue closed) {
        String name = closed.name();
        // A deleted queue is unlisted before it is closed. So a closed queue that is still listed
        // was closed by the node's stop.
        if (own.find(name) != null) {
            return MpregException.of(
                    ErrorCode.UNAVAILABLE,
                    "temporary queue '"
                            + name
                            + "' has ended, because its node stops; create another");
        }
        MpregException full = closed.writer().overflow().getNow(null);
        return full == null
                ? ended(name)
                : MpregLimitException.refusal(
                        "a temporary queue has ended with its messages, because a copy did not fit: "
                                + full.getMessage()
                                + "; create another, and consume faster or raise its maxDepth",
                        full.details());
    }

    private void overflowed(LiveQueue queue) {
        if (own.delete(queue)) {
            LOG.log(
                    Logger.Level.WARNING,
                    "a temporary queue of ''{0}'' has ended, because a copy did not fit",
                    LogText.of(queue.owner()));
        }
    }

    private String secret() {
        byte[] bytes = new byte[SECRET_BYTES];
        random.nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    /** The temporary queues of one client. */
    public final class Scope {
        private final ClientContext client;
        private final AtomicInteger count = new AtomicInteger();

        private Scope(ClientContext client) {
            this.client = client;
        }

        public boolean has(String queue) {
            Handle handle = handles.get(queue);
            return handle != null && handle.scope == this;
        }

        /** Creates a queue that ends with the client's application. */
        public TemporaryQueue create(QueueType type) {
            return create(type, "");
        }

        /** Creates a queue that a later session can take over. */
        public SessionQueue createForSession(QueueType type) {
            return create(type, secret());
        }

        private Handle create(QueueType type, String key) {
            String name = TemporaryQueue.PREFIX + secret();
            client.permissions().authorizeTemporary(Action.CONSUME, name);
            QueueSettings settings =
                    QueueArguments.settings(
                                    QueueSpec.builder(name)
                                            .type(type)
                                            .durability(Durability.MEMORY)
                                            .build(),
                                    shared.settings.queue())
                            .withReplicas(1);
            StoredQueue wanted = StoredQueue.fresh(name, settings, client.caller().owner());
            reserve();
            Handle handle;
            try {
                handle = new Handle(this, own.createTemporary(wanted, client.permissions()), key);
            } catch (RuntimeException e) {
                count.decrementAndGet();
                throw e;
            }
            handles.put(name, handle);
            handle.watch();
            LiveQueue queue = handle.queue;
            // A temporary queue is deleted when a message that it gets through a binding does not
            // fit. That runs on a worker, so that the sender does not wait for it.
            var unused =
                    queue.writer().overflow().thenRunAsync(() -> overflowed(queue), shared.workers);
            changed(name);
            return handle;
        }

        /** Takes the queue of an earlier session, whose end the node may not have noticed yet. */
        public SessionQueue takeOver(String name, String key) {
            Handle before = handles.get(name);
            if (before == null || !before.admits(client, key)) {
                throw ended(name);
            }
            if (before.scope == this) {
                return before;
            }
            reserve();
            Handle handle = new Handle(this, before.queue, key);
            if (!handles.replace(name, before, handle)) {
                count.decrementAndGet();
                throw ended(name);
            }
            before.end(ended(name));
            handle.watch();
            changed(name);
            return handle;
        }

        /**
         * Checks the client's right to a queue again, after a binding that the rules may have
         * overtaken.
         */
        public void confirm(String queue) {
            Handle handle = handles.get(queue);
            OpenRights.Watch watch = handle == null ? null : handle.watch;
            if (watch != null) {
                watch.confirm();
            }
        }

        /** Deletes a queue; returns false if this client does not have it. */
        public boolean delete(String queue) {
            Handle handle = handles.get(queue);
            return handle != null && handle.scope == this && handle.delete();
        }

        private void reserve() {
            if (count.incrementAndGet() > MAX_PER_CLIENT) {
                count.decrementAndGet();
                throw MpregLimitException.of(
                        "this client has "
                                + MAX_PER_CLIENT
                                + " temporary queues, which is the limit; close those that it no longer needs",
                        MAX_PER_CLIENT);
            }
        }
    }

    /** One client's time with a queue. */
    private final class Handle implements SessionQueue {
        private final Scope scope;
        private final LiveQueue queue;

        /** Empty unless the client is a session. */
        private final String key;

        private final CompletableFuture<Void> ended = new CompletableFuture<>();
        private volatile OpenRights.@Nullable Watch watch;

        Handle(Scope scope, LiveQueue queue, String key) {
            this.scope = scope;
            this.queue = queue;
            this.key = key;
        }

        /** Ends the queue when its client may no longer have one, or subscribe to its bindings. */
        void watch() {
            Permissions permissions = scope.client.permissions();
            OpenRights.Watch made =
                    permissions.watch(
                            () -> {
                                permissions.authorizeTemporary(Action.CONSUME, name());
                                queue.bindings().all().stream()
                                        .flatMap(binding -> binding.patterns().stream())
                                        .map(TopicPattern::of)
                                        .forEach(permissions::authorizeSubscription);
                            },
                            this::delete);
            watch = made;
            ended.whenComplete((none, failure) -> made.close());
        }

        boolean isOfSession() {
            return !key.isEmpty();
        }

        boolean admits(ClientContext next, String given) {
            return isOfSession()
                    && queue.owner().equals(next.caller().owner())
                    && MessageDigest.isEqual(
                            key.getBytes(StandardCharsets.UTF_8),
                            given.getBytes(StandardCharsets.UTF_8));
        }

        @Override
        public String name() {
            return queue.name();
        }

        @Override
        public String key() {
            return key;
        }

        @Override
        public CompletionStage<Void> ended() {
            return ended;
        }

        @Override
        public void abandon() {
            shared.workers.after(GRACE, this::close);
        }

        @Override
        public void close() {
            try {
                var unused = delete();
            } catch (MpregException e) {
                // UNAVAILABLE means that the node is stopping, which ends its temporary queues
                // anyway.
                if (e.code() != ErrorCode.UNAVAILABLE) {
                    throw e;
                }
            }
        }

        boolean delete() {
            return delete(null);
        }

        private boolean delete(@Nullable MpregException why) {
            if (!handles.remove(name(), this)) {
                return false;
            }
            try {
                return own.delete(queue);
            } finally {
                end(why);
            }
        }

        void end(@Nullable MpregException failure) {
            scope.count.decrementAndGet();
            if (failure == null) {
                ended.complete(null);
            } else {
                new Completions(scope.client.callbacks(), shared.batches)
                        .run(() -> ended.completeExceptionally(failure));
            }
        }
    }
}
