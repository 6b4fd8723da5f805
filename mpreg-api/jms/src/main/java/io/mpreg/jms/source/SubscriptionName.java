package io.mpreg.jms.source;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregClient;
import io.mpreg.api.MpregException;
import io.mpreg.api.Registration;
import io.mpreg.api.lock.FencedLock;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.spi.Advice;
import io.mpreg.jms.error.JmsErrors;
import jakarta.jms.JMSException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The name of a durable or shared subscription in the whole cluster.
 *
 * <p>The name of its queue ends with a digest of its topic and selector, so a changed subscription
 * has another queue. A lock guards each change of the queues of one name.
 *
 * @param clientId empty for none
 */
record SubscriptionName(boolean durable, String clientId, String name) {

    /** Longer than the lock of a crashed client lasts. */
    private static final Duration LOCK_WAIT = Duration.ofSeconds(15);

    String queue(boolean shared, Interest interest) {
        return prefix(shared) + interest.digest();
    }

    String prefix(boolean shared) {
        return stem() + (shared ? ".shared-" : ".single-");
    }

    private String stem() {
        return (durable ? "jms.durable." : "jms.shared.")
                + StoredNames.part(name)
                + (clientId.isEmpty() ? "" : '@' + StoredNames.part(clientId));
    }

    FencedLock lock(MpregClient client) {
        return client.locks().acquire(stem(), LOCK_WAIT);
    }

    /** Returns its queues: none, one, or two after a client has crashed during a change. */
    List<String> queues(QueueClient queues) {
        String prefix = stem() + '.';
        return queues.list().stream().filter(queue -> queue.startsWith(prefix)).toList();
    }

    /**
     * Returns whether this shared subscription belongs to an heir. 0.3.0 named a bean's
     * subscription after its class alone. The first bean that asks for the same messages keeps it,
     * and an empty queue records that, so that the same class in another application gets its own.
     */
    @SuppressWarnings("try") // the lock is only held
    boolean passesTo(SubscriptionName heir, Interest interest, MpregClient client) {
        String claims = stem() + "=kept-by-";
        String claim = claims + StoredNames.digest(heir.name);
        QueueClient queues = client.queues();
        if (queues.list().stream().noneMatch(queue -> queue.startsWith(stem()))) {
            return false;
        }
        try (FencedLock held = lock(client)) {
            List<String> all = queues.list();
            if (all.stream().anyMatch(queue -> queue.startsWith(claims))) {
                if (!all.contains(claim)) {
                    Advice.warn(
                            heir
                                    + " no longer shares "
                                    + this
                                    + " with another application, so each gets every message. If that is this application under another name, set the subscriptionName "
                                    + name);
                }
                return all.contains(claim);
            }
            if (all.contains(queue(true, interest)) && heir.queues(queues).isEmpty()) {
                queues.create(QueueSpec.named(claim));
                return true;
            }
        }
        queues(queues)
                .forEach(
                        queue ->
                                Advice.warn(
                                        heir
                                                + " does not continue queue '"
                                                + queue
                                                + "' of the same class; delete that unless another bean reads it"));
        return false;
    }

    /**
     * Warns if the class of a bean has the same subscription in another application. Nothing tells
     * that from one application under two names.
     */
    void warnOfNamesake(Interest interest, QueueClient queues) {
        String start = new SubscriptionName(durable, "", name.split("/", -1)[0] + "/").stem();
        queues.list().stream()
                .filter(
                        queue ->
                                queue.startsWith(start)
                                        && queue.endsWith(interest.digest())
                                        && !queue.startsWith(stem() + '.'))
                .findFirst()
                .ifPresent(
                        other ->
                                Advice.warn(
                                        this
                                                + " and queue '"
                                                + other
                                                + "' each get every message. If they belong to one application under two names, give its bean a subscriptionName"));
    }

    /**
     * Returns an exclusive consumer of one of its queues, which keeps all others out.
     *
     * @return empty if the queue has a consumer
     */
    static Optional<Registration> occupy(QueueClient queues, String queue) {
        try {
            return Optional.of(Source.pull(queues, ConsumerSpec.of(queue).exclusive(true), ""));
        } catch (MpregException e) {
            if (e.code() == ErrorCode.CONFLICT) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** Deletes one of its queues, and returns false instead if that has a consumer. */
    static boolean deleteIfIdle(QueueClient queues, String queue) {
        Optional<Registration> alone = occupy(queues, queue);
        try {
            alone.ifPresent(only -> queues.delete(queue));
            return alone.isPresent();
        } finally {
            alone.ifPresent(Registration::close);
        }
    }

    /** Deletes the subscription with its messages. */
    @SuppressWarnings("try") // the lock is only held
    void unsubscribe(MpregClient client) throws JMSException {
        try (FencedLock held = lock(client)) {
            List<String> all = queues(client.queues());
            if (all.isEmpty()) {
                throw JmsErrors.invalidDestination(
                        this + " does not exist; check its name and the connection's client id");
            }
            for (String queue : all) {
                if (!deleteIfIdle(client.queues(), queue)) {
                    throw JmsErrors.illegalState(this + " has a consumer; close that first");
                }
            }
        }
    }

    @Override
    public String toString() {
        return "subscription '"
                + name
                + (clientId.isEmpty() ? "'" : "' of client '" + clientId + "'");
    }
}
