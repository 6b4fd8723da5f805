package io.mpreg.client;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.Ulid;
import io.mpreg.api.edition.Edition;
import io.mpreg.api.edition.EditionOption;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.spi.Backoff;
import io.mpreg.api.spi.BeforeBody;
import io.mpreg.api.spi.Outage;
import io.mpreg.api.spi.RootCause;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * The rule that decides which failures of one receiver cost no attempt, and who waits then. A
 * refusal {@linkplain BeforeBody before the body} is always free. {@link
 * EditionOption#FREE_FAILURES} decides about later failures.
 *
 * <p><b>Threads.</b> Thread-safe.
 *
 * @since 0.5
 */
@ApiStatus.Internal
public final class FailureRule {

    private static final Backoff PAUSES = new Backoff(125, 4_000);

    /**
     * The time between the repetitions of waiting messages, so that many make no storm of calls.
     */
    private static final long SPACING_MS = 50;

    private static final long LONGEST_WAIT_MS = 60_000;

    /** The number of messages whose waits are counted; the oldest count is forgotten. */
    private static final int MAX_MESSAGES = 1024;

    /**
     * The wait after a failure that costs no attempt.
     *
     * @param wholeReceiver whether other messages wait too; if false, the message frees its place
     */
    public record Wait(boolean wholeReceiver, Duration time) {}

    private final Receiver receiver;
    private final String free;
    private final LongSupplier millis;
    private final @Nullable Method method;
    private final String messages;

    // Guarded by this.
    private final Map<Ulid, Long> waits = new LinkedHashMap<>();
    private long nextTurn;

    /**
     * Creates the rule of a receiver.
     *
     * @param method null for a listener, whose body begins at once
     * @param messages the subject of warnings, such as {@code the messages of queue 'mail'}
     */
    public FailureRule(
            Receiver receiver,
            Edition edition,
            LongSupplier millis,
            @Nullable Method method,
            String messages) {
        this.receiver = receiver;
        this.free = edition.value(EditionOption.FREE_FAILURES);
        this.millis = millis;
        this.method = method;
        this.messages = messages;
    }

    /** Judges a failure, and notes it in the receiver's state; empty if it costs an attempt. */
    public Optional<Wait> judge(Ulid message, Throwable failure) {
        if (!free.equals("NONE") && beforeBody(failure).isEmpty()) {
            boolean refused = Outage.of(failure) == Outage.CALL_REFUSED;
            if (refused && free.equals("ALL")) {
                return Optional.of(pass(message, failure));
            }
            if (!refused && receiver.excuses(message, failure)) {
                return Optional.of(pause(RootCause.describe(failure)));
            }
        }
        return judgeAtMostOnce(message, failure);
    }

    /** Judges the failure for a delivery, which may also wait for room in another queue. */
    public Optional<Wait> judge(Delivery<?> delivery, Throwable failure) {
        return free.equals("ALL") && lacksRoom(failure, delivery.queue())
                ? Optional.of(pass(delivery.messageId(), failure))
                : judge(delivery.messageId(), failure);
    }

    /** Judges a failure of a receiver whose body must not run twice; empty if it may have begun. */
    public Optional<Wait> judgeAtMostOnce(Ulid message, Throwable failure) {
        Optional<BeforeBody> cause = beforeBody(failure);
        if (cause.isEmpty()) {
            receiver.failed(failure);
        }
        return cause.map(
                own ->
                        own == BeforeBody.GUARD
                                ? pause(RootCause.describe(failure))
                                : pass(message, failure));
    }

    private Optional<BeforeBody> beforeBody(Throwable failure) {
        return method == null ? Optional.empty() : BeforeBody.of(failure, method);
    }

    /* A limit that only this request exceeds advises no retry, and waiting makes no room in the own queue. */
    private static boolean lacksRoom(Throwable failure, String ownQueue) {
        return RootCause.chain(failure).stream()
                .anyMatch(
                        cause ->
                                cause instanceof MpregException refusal
                                        && refusal.code() == ErrorCode.LIMIT_REACHED
                                        && refusal.details().containsKey("retryAfterMs")
                                        && !ownQueue.equals(refusal.details().get("queue")));
    }

    /** Returns the wait of the whole receiver, which grows until it works again. */
    public Wait pause(String cause) {
        return new Wait(true, receiver.pause(messages, cause));
    }

    /** Returns the wait of one message, which grows with each of its failures. */
    public synchronized Wait pass(Ulid message, Throwable failure) {
        var unused = receiver.pause(messages, RootCause.describe(failure));
        long now = millis.getAsLong();
        nextTurn = Math.min(Math.max(nextTurn, now) + SPACING_MS, now + LONGEST_WAIT_MS);
        long earlier = waits.merge(message, 1L, Long::sum) - 1;
        if (waits.size() > MAX_MESSAGES) {
            waits.remove(waits.keySet().iterator().next());
        }
        return new Wait(false, Duration.ofMillis(Math.max(nextTurn - now, PAUSES.millis(earlier))));
    }
}
