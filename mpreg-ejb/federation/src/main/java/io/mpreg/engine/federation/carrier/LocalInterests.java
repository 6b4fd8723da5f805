package io.mpreg.engine.federation.carrier;

import io.mpreg.engine.federation.core.FederationEvents;
import io.mpreg.engine.route.Interest;
import io.mpreg.engine.route.InterestKind;
import io.mpreg.engine.route.MessageKind;
import io.mpreg.engine.route.UnifiedRouter;
import io.mpreg.engine.topic.PatternSummary;
import io.mpreg.engine.topic.TopicName;
import io.mpreg.engine.topic.TopicPattern;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The summaries of the subscriptions and bindings of all nodes of this cluster.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
public final class LocalInterests implements UnifiedRouter.InterestObserver {

    /** The number of patterns beyond which a summary is generalised. */
    private static final int EXACT_PATTERNS = 5_000;

    private static final TopicPattern FORWARD_EVENTS =
            TopicPattern.of(FederationEvents.FORWARD + "#");

    private final Set<TopicPattern> topics = new TreeSet<>();
    private final Set<TopicPattern> bindings = new TreeSet<>();
    private final PatternSummary topicSummary = summary(topics);
    private final PatternSummary bindingSummary = summary(bindings);
    private final AtomicInteger forwardWatchers = new AtomicInteger();
    private volatile Runnable listener = () -> {};

    private static PatternSummary summary(Set<TopicPattern> patterns) {
        return new PatternSummary(
                EXACT_PATTERNS,
                entered -> patterns.add(TopicPattern.of(entered)),
                left -> patterns.remove(TopicPattern.of(left)));
    }

    /** Sets the listener for changes, those of providers included. */
    void onChange(Runnable changed) {
        listener = changed;
    }

    @Override
    public void changed(TopicPattern pattern, Interest interest, boolean added) {
        if (pattern.value().startsWith(TopicName.CONTROL_PREFIX)) {
            if (pattern.overlaps(FORWARD_EVENTS)) {
                forwardWatchers.addAndGet(added ? 1 : -1);
            }
        } else if (interest.reach().cluster().isEmpty()) {
            if (MessageKind.PUBSUB.reaches(interest.kind())
                    || (interest.isAdditional() && interest.disabled().isEmpty())) {
                count(topicSummary, pattern, added);
            } else if (interest.kind() == InterestKind.QUEUE_BINDING
                    && interest.disabled().isEmpty()) {
                count(bindingSummary, pattern, added);
                // Other clusters send publications without a guarantee only for topics.
                interest.guaranteeForAll().ifPresent(any -> count(topicSummary, pattern, added));
            }
            listener.run();
        }
    }

    private synchronized void count(PatternSummary summary, TopicPattern pattern, boolean added) {
        if (added) {
            summary.add(pattern.value());
        } else {
            summary.remove(pattern.value());
        }
    }

    /** Returns whether anybody subscribes to the events of forwarded messages. */
    public boolean watchesForwarding() {
        return forwardWatchers.get() > 0;
    }

    synchronized List<TopicPattern> topics() {
        return List.copyOf(topics);
    }

    synchronized List<TopicPattern> bindings() {
        return List.copyOf(bindings);
    }
}
