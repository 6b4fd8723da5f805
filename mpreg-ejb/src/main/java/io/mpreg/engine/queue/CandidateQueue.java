package io.mpreg.engine.queue;

import io.mpreg.engine.queue.live.LiveQueue;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * A queue that could get a topic-routed message.
 *
 * @param priority the highest priority of its matching bindings
 * @param weight the weight of that binding
 * @param patterns all matching patterns
 */
record CandidateQueue(LiveQueue queue, int priority, int weight, List<String> patterns) {

    /** The highest priority first, then by name. */
    static final Comparator<CandidateQueue> ORDER =
            Comparator.comparingInt((CandidateQueue c) -> -c.priority)
                    .thenComparing(c -> c.queue.name());

    CandidateQueue {
        patterns = List.copyOf(patterns);
    }

    /** Merges another matching binding of the same queue. */
    CandidateQueue with(CandidateQueue other) {
        List<String> all = new ArrayList<>(patterns);
        all.addAll(other.patterns);
        boolean higher =
                other.priority > priority || (other.priority == priority && other.weight > weight);
        return higher
                ? new CandidateQueue(queue, other.priority, other.weight, all)
                : new CandidateQueue(queue, priority, weight, all);
    }
}
