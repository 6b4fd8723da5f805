package io.mpreg.client.queue;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.queue.QueueType;
import io.mpreg.api.queue.temporary.TemporaryQueue;
import io.mpreg.client.connection.Connection;
import io.mpreg.client.connection.Deregistration;
import io.mpreg.client.connection.Restorable;
import io.mpreg.client.request.ClientFailures;
import io.mpreg.client.request.Request;
import io.mpreg.wire.Fields;
import io.mpreg.wire.form.ErrorForms;
import io.mpreg.wire.queue.QueueForms;
import io.mpreg.wire.queue.TemporaryForms;
import io.mpreg.wire.queue.TemporaryForms.Claim;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;

/**
 * The temporary queues of a client over a connection. Each new link claims them before it restores
 * their consumers.
 *
 * <p><b>Threads.</b> Thread-safe. Whoever takes a queue out of the map ends it.
 */
final class RemoteTemporaries {
    private final Connection connection;
    private final Map<String, Claimed> live = new ConcurrentHashMap<>();

    RemoteTemporaries(Connection connection) {
        this.connection = connection;
    }

    TemporaryQueue create(QueueType type) {
        long link = connection.epoch();
        Claimed made =
                new Claimed(
                        connection.call(TemporaryForms.CREATE, new TemporaryForms.Wanted(type)));
        live.put(made.name(), made);
        connection.registrations().add(made);
        if (connection.epoch() != link) {
            // A new link may have restored the registrations without this one.
            try {
                connection.call(TemporaryForms.RESUME, made.claim);
            } catch (RuntimeException e) {
                made.close();
                throw e;
            }
        }
        return made;
    }

    /** Notes that this client has deleted a queue of any kind. */
    void deleted(String queue) {
        Claimed claimed = live.get(queue);
        if (claimed != null && claimed.quit()) {
            claimed.ended.complete(null);
        }
    }

    /** Handles the push for a queue that has ended. */
    void ended(Fields push) {
        Claimed claimed = live.get(push.text("queue"));
        if (claimed != null) {
            claimed.fail(ErrorForms.ERROR.read(push));
        }
    }

    /** Ends all queues because the client is closed. */
    void closed() {
        live.keySet().forEach(this::deleted);
    }

    private final class Claimed implements TemporaryQueue, Restorable {
        private final Claim claim;
        private final CompletableFuture<Void> ended = new CompletableFuture<>();

        Claimed(Claim claim) {
            this.claim = claim;
        }

        @Override
        public String name() {
            return claim.queue();
        }

        @Override
        public CompletionStage<Void> ended() {
            return ended;
        }

        @Override
        public CompletionStage<?> restore() {
            return connection
                    .requestEarly(Request.of(TemporaryForms.RESUME, claim))
                    .handle(
                            (reply, failure) -> {
                                if (failure != null) {
                                    refused(ClientFailures.unwrapped(failure));
                                } else if (!live.containsKey(name())) {
                                    // It was closed while the link could not take its deletion.
                                    connection
                                            .requestEarly(deletion())
                                            .thenRun(() -> connection.registrations().remove(this));
                                }
                                return true;
                            });
        }

        private void refused(MpregException why) {
            if (why.code() == ErrorCode.UNAVAILABLE || why.code() == ErrorCode.TIMED_OUT) {
                throw why;
            }
            fail(ClientFailures.ofNewOperation(TemporaryForms.RESUME.name(), why));
        }

        private Request deletion() {
            return Request.of(QueueForms.DELETE, name());
        }

        boolean quit() {
            connection.registrations().remove(this);
            return live.remove(name(), this);
        }

        void fail(MpregException why) {
            if (quit()) {
                try {
                    connection
                            .threads()
                            .callbacks()
                            .execute(() -> ended.completeExceptionally(why));
                } catch (RejectedExecutionException closing) {
                    ended.completeExceptionally(why);
                }
            }
        }

        /* Until the node has confirmed the deletion, each new link claims the queue to repeat it. */
        @Override
        public void close() {
            if (live.remove(name(), this)) {
                if (Deregistration.send(connection, deletion()).isPresent()) {
                    connection.registrations().remove(this);
                }
                ended.complete(null);
            }
        }
    }
}
