package io.mpreg.engine.queue.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.LongPredicate;

/** Works out by brute force what one consumer may get, and what it must not overlook. */
final class DispatchOracle {

    private final QueueState state;
    private final ConsumerState consumer;
    private final LongPredicate wants;

    /** The matches that have been deliverable ever since the consumer began to scan; or null. */
    private NavigableSet<CopyPosition> steady;

    DispatchOracle(QueueState state, ConsumerState consumer, LongPredicate wants) {
        this.state = state;
        this.consumer = consumer;
        this.wants = wants;
    }

    private NavigableSet<CopyPosition> matches() {
        TreeSet<CopyPosition> found = new TreeSet<>();
        List<Line> lines = new ArrayList<>();
        if (!consumer.gone && state.groups.isActive(consumer)) {
            lines.add(consumer.group.ready.line);
        }
        if (consumer.keys != null) {
            lines.add(consumer.keys.line);
        }
        for (Line line : lines) {
            line.visit(
                    CopyPosition.START,
                    CopyPosition.END,
                    copy -> !wants.test(copy.ref()) || found.add(copy.position()));
        }
        return state.groups.isPaused() ? new TreeSet<>() : found;
    }

    void afterStep() {
        if (steady != null) {
            steady.retainAll(matches());
        }
        if (consumer.activity == ConsumerState.Activity.IDLE && consumer.skips) {
            assertThat(matches()).as("matches of an idle consumer").isEmpty();
        }
    }

    /** Lets the copies count that are deliverable now, as a drain does. */
    void lookAgain() {
        steady = null;
    }

    void beforeTake() {
        steady = steady == null ? matches() : steady;
    }

    /**
     * Checks the result of a take.
     *
     * @param mustBeComplete true if the result says that nothing waits for the consumer
     */
    void afterTake(DeliveryState[] batch, int result, boolean mustBeComplete) {
        steady.retainAll(matches());
        if (mustBeComplete) {
            assertThat(steady).as("matches after the answer 'none'").isEmpty();
        }
        for (int i = 0; i < result; i++) {
            Copy copy = batch[i].copy();
            assertThat(wants.test(copy.ref)).as("message %d matches", copy.ref).isTrue();
            if (!(copy instanceof Copy.Directed)) {
                int priority = state.groups.byPriority ? copy.terms.priority() : 0;
                assertThat(steady.headSet(new CopyPosition(priority, copy.order)))
                        .as("overtaken matches")
                        .isEmpty();
                copy.terms.orderingKey().ifPresent(key -> checkKey(batch[0], copy));
            }
        }
        steady = result == Dispatcher.SCAN ? steady : null;
    }

    private void checkKey(DeliveryState firstOfBatch, Copy copy) {
        assertThat(state.copies.waiting(consumer.group))
                .as("earlier copies of the key that still wait")
                .noneMatch(
                        other ->
                                other.state != Copy.State.SCHEDULED
                                        && hasSameKey(other, copy)
                                        && other.order < copy.order);
        for (DeliveryState other : state.deliveries().of(consumer.group)) {
            if (other.copy() != copy && hasSameKey(other.copy(), copy)) {
                assertThat(consumer.options.keyAffinity()).isTrue();
                assertThat(other.consumer()).as("the consumer of the key").isSameAs(consumer);
                if (other.number < firstOfBatch.number) {
                    assertThat(other.copy().order).as("in flight").isLessThan(copy.order);
                }
            }
        }
    }

    private static boolean hasSameKey(Copy one, Copy other) {
        return one.terms.orderingKey().equals(other.terms.orderingKey());
    }
}
