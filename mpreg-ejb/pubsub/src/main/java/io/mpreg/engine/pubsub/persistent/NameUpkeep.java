package io.mpreg.engine.pubsub.persistent;

import io.mpreg.api.MpregException;
import io.mpreg.engine.alert.ExpiryNotice;
import io.mpreg.engine.pubsub.deliver.ExchangeContext;
import io.mpreg.engine.pubsub.spi.FunctionQueue;
import io.mpreg.engine.queue.spi.SubscriptionLimits;
import io.mpreg.engine.queue.spi.client.SubscriptionQueues;
import io.mpreg.engine.time.Deadlines;
import io.mpreg.engine.time.Scheduler;
import io.mpreg.engine.topic.QueueKind;
import io.mpreg.wire.text.LogText;
import java.lang.System.Logger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Deletes this node's queues whose names have had no subscriber for the configured time, and gives
 * the others the configured limits. The default time deletes none that is declared or has
 * guaranteed messages. It begins anew when a queue moves or its node starts.
 *
 * <p><b>Threads.</b> One round runs at a time, on a worker.
 */
final class NameUpkeep {

    private static final Logger LOG = System.getLogger(NameUpkeep.class.getName());
    private static final long MAX_PAUSE_MS = 30_000;

    /** Also the time that the creator of a queue has for attaching to it. */
    private static final long MIN_PAUSE_MS = 1_000;

    /** The least time for which the events of a node's requests wait for its return. */
    private static final Duration INTERNAL_LIFETIME = Duration.ofDays(14);

    private static final Duration UNUSED_FUNCTION = Duration.ofDays(1);

    private final ExchangeContext shared;
    private final SubscriptionQueues queues;
    private final NameDirectory directory;
    private final Scheduler workers;
    private final long lifetime;

    /** The monotonic time of the last round that has missed a node; null if none has. */
    private @Nullable Long missedAt;

    private volatile Optional<FunctionQueue.Limits> callLimits = Optional.empty();
    private volatile List<ExpiryNotice> expiring = List.of();

    NameUpkeep(ExchangeContext shared, SubscriptionQueues queues, NameDirectory directory) {
        this.shared = shared;
        this.queues = queues;
        this.directory = directory;
        this.workers = new Scheduler(shared.platform.workers(), shared.platform, shared::isClosed);
        this.lifetime = Math.max(MIN_PAUSE_MS, Deadlines.millis(shared.settings.durableTime()));
    }

    /** Sets the limits of the queues of functions. */
    void limitCalls(FunctionQueue.Limits limits) {
        callLimits = Optional.of(limits);
    }

    /** Runs a round now, and further ones until the exchange closes. */
    void round() {
        if (shared.isClosed()) {
            return;
        }
        if (!queues.areAllPresent()) {
            missedAt = shared.platform.clock().nanos();
        }
        long pause = Math.min(MAX_PAUSE_MS, lifetime);
        List<ExpiryNotice> found = new ArrayList<>();
        for (NameReceiver receiver :
                directory.served().sorted(Comparator.comparing(NameReceiver::queue)).toList()) {
            try {
                pause = Math.min(pause, keep(receiver, found));
            } catch (RuntimeException e) {
                LOG.log(
                        e instanceof MpregException ? Logger.Level.DEBUG : Logger.Level.WARNING,
                        "the upkeep of a durable name is put off",
                        LogText.of(e));
            }
        }
        expiring = found;
        workers.upkeep(Duration.ofMillis(Math.max(MIN_PAUSE_MS, pause)), this::round);
    }

    /** Returns the names and functions that are about to be deleted. */
    List<ExpiryNotice> expiring() {
        return expiring;
    }

    /** Returns the milliseconds after which the queue has to be looked at again. */
    private long keep(NameReceiver receiver, List<ExpiryNotice> notices) {
        // A node that is cut off does not see the subscriber at the queue's next home.
        if (!queues.isCurrent()) {
            return MIN_PAUSE_MS;
        }
        boolean internal = QueueKind.of(receiver.queue()) == QueueKind.AWAITED_EVENTS;
        long allowed = internal ? Math.max(lifetime, INTERNAL_LIFETIME.toMillis()) : lifetime;
        boolean function = receiver.definition().ofFunction();
        Optional<Duration> callLifetime = callLimits.flatMap(FunctionQueue.Limits::lifetime);
        boolean drops = function ? callLifetime.isPresent() : shared.settings.dropsNames();
        if (function) {
            allowed = Math.max(MIN_PAUSE_MS, callLifetime.orElse(UNUSED_FUNCTION).toMillis());
        }
        long idle = idleMillis(receiver, drops);
        if (idle >= allowed && !internal) {
            // The next subscriber must learn of the gap. Only a time that a user has set cannot
            // wait for that.
            if (!queues.standing().expires(receiver.definition()) && !drops) {
                return MAX_PAUSE_MS;
            }
            // A subscriber or a message may have come while the registry was asked.
            idle = idleMillis(receiver, drops);
            if (idle < allowed) {
                queues.standing().takeExpiry(receiver.definition(), false);
            }
        }
        if (idle >= allowed) {
            queues.delete(receiver.queue());
            shared.events.controlEvents.deleted(receiver.name.name(), receiver.terms(), "");
            return MAX_PAUSE_MS;
        }
        if (!internal && ExpiryNotice.isDue(idle, allowed)) {
            notices.add(notice(receiver, drops, allowed - idle));
        }
        SubscriptionLimits limits =
                internal
                        ? NameAttachments.internalLimits(shared.settings)
                        : NameAttachments.limits(shared.settings);
        if (function) {
            callLimits.ifPresent(
                    calls ->
                            queues.change(
                                    receiver.queue(),
                                    present -> FunctionName.limited(present, calls)));
        } else {
            queues.change(receiver.queue(), present -> present.with(limits));
        }
        return allowed - idle;
    }

    private static ExpiryNotice notice(NameReceiver receiver, boolean drops, long leftMs) {
        boolean function = receiver.definition().ofFunction();
        return new ExpiryNotice(
                PersistentName.prefix(receiver.name.owner()),
                (function ? "function '" : "persistent name '")
                        + LogText.of(receiver.name.name())
                        + "'",
                drops
                        ? "start it, or raise mpreg.%s.durable-time"
                                .formatted(function ? "rpc" : "pubsub")
                        : "run 'mpreg receiver declare " + receiver.queue() + "'",
                leftMs);
    }

    /**
     * Returns whether a queue continues one that has expired, which is then logged and forgotten.
     *
     * @param created whether its receiver has just created it
     */
    static boolean hasExpired(SubscriptionQueues queues, String queue, boolean created) {
        boolean expired =
                queues.find(queue)
                        .filter(name -> queues.standing().takeExpiry(name, created))
                        .isPresent();
        if (expired) {
            LOG.log(
                    Logger.Level.WARNING,
                    "the receiver of ''{0}'' has returned after it was deleted as unused, and lacks the messages since then; declare it to keep it",
                    LogText.of(queue));
        }
        return expired;
    }

    /** Returns the time that counts towards the deletion of a queue. */
    private long idleMillis(NameReceiver receiver, boolean drops) {
        boolean declared = queues.standing().isDeclared(receiver.definition());
        long idle =
                queues.gauges(receiver.queue())
                        .filter(gauges -> (gauges.guaranteed() == 0 && !declared) || drops)
                        .map(gauges -> gauges.idleMillis().orElse(0))
                        .orElse(0L);
        // A queue that looks empty may have older messages on a node that is away, or has just
        // returned.
        if (missedAt != null && !drops) {
            idle =
                    Math.min(
                            idle,
                            TimeUnit.NANOSECONDS.toMillis(
                                    shared.platform.clock().nanos() - missedAt));
        }
        return idle;
    }
}
