package io.mpreg.test;

import io.mpreg.api.MpregTimeoutException;
import io.mpreg.api.MpregUnavailableException;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.DeadLetter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The failures of handlers that will fail a test. A later attempt at the same work replaces a
 * failure, unless it is a failed assertion.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class OpenFailures {
    /** Further failures are only counted, and no retry excuses them. */
    private static final int MAX_KEPT = 10_000;

    private static final int MAX_SHOWN = 5;
    private static final int MAX_CAUSES = 20;

    /**
     * The work of one consumer group on one message.
     *
     * @param message its id, or its payload if it could not be decoded
     */
    record Consumption(String queue, Optional<String> group, Object message) {
        static Consumption of(ConsumerSpec consumer, Object message) {
            return new Consumption(consumer.queue(), consumer.group(), message);
        }
    }

    /** The work of a persistent name on one message, on a node unless the name is shared. */
    record Named(String durable, String node, Object message) {}

    private record Assertion(Object work) {}

    // Guarded by this.
    private final Map<Object, HandlerFailure> byWork = new LinkedHashMap<>();
    private long omitted;
    private boolean disrupted;

    static boolean isAssertion(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .limit(MAX_CAUSES)
                .anyMatch(AssertionError.class::isInstance);
    }

    /** Adds a failure; {@code work} is equal for all attempts at the same work. */
    synchronized void add(Object work, HandlerFailure failure) {
        Object key = isAssertion(failure.cause()) ? new Assertion(work) : work;
        if (byWork.size() < MAX_KEPT || byWork.containsKey(key)) {
            byWork.put(key, failure);
        } else {
            omitted++;
        }
    }

    /** Notes that the test has killed, stopped or isolated a node. */
    synchronized void disrupt() {
        disrupted = true;
    }

    /** Returns whether a failure is an outage that the test may have caused. */
    synchronized boolean isProvoked(RuntimeException failure) {
        return disrupted
                && (failure instanceof MpregUnavailableException
                        || failure instanceof MpregTimeoutException);
    }

    synchronized void retried(Object work) {
        byWork.remove(work);
    }

    /** Excuses the failures of a message that the test has seen among the dead letters. */
    synchronized void inspected(String queue, DeadLetter letter) {
        byWork.keySet()
                .removeIf(
                        work ->
                                work instanceof Named failed
                                        && queue.contains("." + failed.durable())
                                        && failed.message().equals(letter.messageId()));
        byWork.keySet()
                .removeIf(
                        work ->
                                work instanceof Consumption failed
                                        && failed.queue().equals(queue)
                                        && (failed.message().equals(letter.messageId())
                                                || failed.message().equals(letter.payload())));
    }

    synchronized List<HandlerFailure> take() {
        List<HandlerFailure> taken = List.copyOf(byWork.values());
        byWork.clear();
        omitted = 0;
        return taken;
    }

    /** Takes the failures, and throws them if there are any. */
    synchronized void check() {
        long count = byWork.size() + omitted;
        if (count == 0) {
            return;
        }
        List<HandlerFailure> shown = take().stream().limit(MAX_SHOWN).toList();
        StringBuilder text = new StringBuilder();
        shown.forEach(failure -> text.append(failure).append('\n'));
        if (count > shown.size()) {
            text.append(count - shown.size()).append(" failures of handlers are not shown.\n");
        }
        text.append(
                "If the test expects this, call takeFailures() on its TestNode or TestCluster.");
        AssertionError error =
                new AssertionError(text.toString(), shown.isEmpty() ? null : shown.get(0).cause());
        shown.stream().skip(1).forEach(failure -> error.addSuppressed(failure.cause()));
        throw error;
    }
}
