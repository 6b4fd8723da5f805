package io.mpreg.engine.queue.spi.client;

import io.mpreg.engine.topic.QueueKind;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/**
 * The receivers that have a committed publication. Its second phase leaves them out, also when it
 * is repeated.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class PublicationProgress {

    // The steps beside the queues, whose names have no such character.
    private static final String PUBLISHED = "\0published";
    private static final String SOME_NAME = "\0name";
    private static final String ALL_NAMES = "\0names";

    private final Predicate<String> earlier;
    private final Set<String> steps = ConcurrentHashMap.newKeySet();

    /** Creates the progress of a first attempt. */
    public PublicationProgress() {
        this(step -> false);
    }

    /** Creates the progress after earlier attempts, with a test for their {@link #newSteps}. */
    public PublicationProgress(Predicate<String> earlier) {
        this.earlier = earlier;
    }

    /** Returns the steps that no earlier attempt has made. */
    public List<String> newSteps() {
        return steps.stream().filter(earlier.negate()).toList();
    }

    private boolean has(String step) {
        return steps.contains(step) || earlier.test(step);
    }

    /** Notes that a queue has the message, or wants none. */
    public void reached(String queue) {
        steps.add(queue);
        if (isName(queue)) {
            steps.add(SOME_NAME);
        }
    }

    /** Notes that an earlier first phase has written to the names, of which no list is left. */
    public void reachedNames() {
        steps.add(ALL_NAMES);
    }

    /** Returns whether a name or a link queue still needs its copy. */
    public boolean lacks(String queue) {
        return !has(queue) && !(isName(queue) && has(ALL_NAMES));
    }

    /** Returns whether any name has its copy. */
    public boolean hasNames() {
        return has(ALL_NAMES) || has(SOME_NAME);
    }

    /**
     * Returns whether a queue is that of a name which a first phase writes to. The events for
     * workflows are left to the second phase, because a workflow that the same commit starts
     * ignores an event from before its start.
     */
    public static boolean isName(String queue) {
        QueueKind kind = QueueKind.of(queue);
        return kind.isSubscription() && kind != QueueKind.AWAITED_EVENTS;
    }

    /** Notes whether the live subscribers have had the message. */
    public void published(boolean done) {
        if (done) {
            steps.add(PUBLISHED);
        } else {
            steps.remove(PUBLISHED);
        }
    }

    public boolean isPublished() {
        return has(PUBLISHED);
    }
}
