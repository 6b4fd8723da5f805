package io.mpreg.jms.source;

import io.mpreg.api.Payload;
import io.mpreg.api.queue.QueueType;
import io.mpreg.api.queue.pull.PullConsumer;
import io.mpreg.api.queue.temporary.TemporaryQueue;
import io.mpreg.api.spi.TemporaryTopics;
import io.mpreg.jms.destination.MpregTemporaryQueue;
import io.mpreg.jms.destination.MpregTemporaryTopic;
import io.mpreg.jms.error.JmsAction;
import io.mpreg.jms.error.JmsErrors;
import io.mpreg.jms.link.ConnectionScope;
import io.mpreg.jms.link.Waits;
import jakarta.jms.InvalidDestinationException;
import jakarta.jms.JMSException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The temporary destinations that one connection has created, and the numbers of their consumers.
 * The node bounds the queues; a topic is only a name.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class TemporaryDestinations {

    private final ConnectionScope scope;
    private final String topicPrefix;
    private final String proof = TemporaryTopics.newProof();

    // Guarded by this.
    private final Map<String, Owned> owned = new HashMap<>();
    private long topics;

    TemporaryDestinations(ConnectionScope scope, String connection) {
        this.scope = scope;
        this.topicPrefix = TemporaryTopics.PREFIX + connection + '.';
    }

    public MpregTemporaryQueue createQueue() {
        TemporaryQueue queue = scope.queues().createTemporary(QueueType.PRIORITY);
        String name = queue.name();
        synchronized (this) {
            owned.put(name, new Owned(queue::close));
        }
        queue.ended()
                .exceptionally(
                        failure -> {
                            lost(name, failure);
                            return null;
                        });
        return new MpregTemporaryQueue(name, () -> delete(name));
    }

    private void lost(String name, Throwable failure) {
        synchronized (this) {
            owned.remove(name);
        }
        scope.reports().report(Waits.typed(failure));
    }

    public synchronized MpregTemporaryTopic createTopic() {
        String name = topicPrefix + ++topics + TemporaryTopics.suffix(proof);
        owned.put(name, new Owned(() -> {}));
        return new MpregTemporaryTopic(name, () -> delete(name));
    }

    private void delete(String name) throws JMSException {
        Owned one;
        synchronized (this) {
            one = owned.get(name);
            if (one == null) {
                return;
            }
            if (one.consumers > 0) {
                throw JmsErrors.illegalState(
                        "temporary destination '" + name + "' has a consumer; close that first");
            }
            owned.remove(name);
        }
        JmsErrors.run(one.end::run);
    }

    /** Refuses a temporary topic that this connection has deleted. The node checks queues. */
    void checkTopic(String name) throws InvalidDestinationException {
        if (name.startsWith(topicPrefix) && !has(name)) {
            throw JmsErrors.invalidDestination(
                    "temporary topic '" + name + "' was deleted; create another");
        }
    }

    /** Returns the proof that a binding to a topic needs, if that is one of this connection. */
    Optional<String> proofFor(String topic) {
        return Optional.of(proof).filter(any -> topic.startsWith(topicPrefix));
    }

    private synchronized boolean has(String name) {
        return owned.containsKey(name);
    }

    /** Counts a source as a consumer of a temporary destination, until it is closed. */
    synchronized Source consume(String name, Source source) throws InvalidDestinationException {
        Owned one = owned.get(name);
        if (one == null) {
            throw JmsErrors.invalidDestination(
                    "temporary destination '"
                            + name
                            + "' was deleted, or is another connection's; consume on the"
                            + " connection that has created it");
        }
        one.consumers++;
        return new Source() {
            @Override
            public PullConsumer<Payload> open() {
                return source.open();
            }

            @Override
            public boolean hasDropped(String queue) {
                return source.hasDropped(queue) || (queue.equals(name) && !has(name));
            }

            @Override
            public void close() {
                synchronized (TemporaryDestinations.this) {
                    one.consumers--;
                }
                source.close();
            }
        };
    }

    /** Deletes all of them. */
    public void close() throws JMSException {
        List<Owned> all;
        synchronized (this) {
            all = List.copyOf(owned.values());
            owned.clear();
        }
        Waits.each(all.stream().<JmsAction>map(one -> one.end::run).toList());
    }

    private static final class Owned {
        final Runnable end;
        int consumers;

        Owned(Runnable end) {
            this.end = end;
        }
    }
}
