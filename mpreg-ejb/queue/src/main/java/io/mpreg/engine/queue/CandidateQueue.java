package io.mpreg.engine.queue;

import io.mpreg.engine.queue.live.BindingInterest;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * A queue that could get a topic-routed message.
 *
 * @param binding its matching binding with the highest priority
 * @param patterns all matching patterns
 */
record CandidateQueue(BindingInterest binding, List<String> patterns) {
    /** The highest priority first, then by name. */
    static final Comparator<CandidateQueue> ORDER =
            Comparator.comparingInt(CandidateQueue::priority)
                    .reversed()
                    .thenComparing(CandidateQueue::name);

    private static final Comparator<BindingInterest> RANK =
            Comparator.comparingInt(BindingInterest::priority)
                    .thenComparingInt(BindingInterest::weight)
                    .thenComparing(one -> one.guarantee().isPresent())
                    .thenComparing(BindingInterest::pattern);

    CandidateQueue {
        patterns = List.copyOf(patterns);
    }

    /** Leaves out the queues that only get additional copies. */
    static List<CandidateQueue> competing(List<CandidateQueue> all) {
        for (int i = 0; i < all.size(); i++) {
            if (all.get(i).binding().isAdditional()) {
                return all.stream().filter(one -> !one.binding().isAdditional()).toList();
            }
        }
        return all;
    }

    String name() {
        return binding.queue();
    }

    int priority() {
        return binding.priority();
    }

    int weight() {
        return binding.weight();
    }

    /** Merges another matching binding of the same queue. */
    CandidateQueue with(CandidateQueue other) {
        List<String> all = new ArrayList<>(patterns);
        all.addAll(other.patterns);
        return new CandidateQueue(
                RANK.compare(other.binding, binding) > 0 ? other.binding : binding, all);
    }
}
