package io.mpreg.engine.pubsub.deliver;

import io.mpreg.api.Headers;
import io.mpreg.api.Priority;
import io.mpreg.engine.pubsub.backlog.Sequencer;
import io.mpreg.engine.route.MessageKind;
import io.mpreg.engine.route.RouteResult;
import io.mpreg.engine.route.Router;
import io.mpreg.engine.route.Target;
import io.mpreg.engine.route.TargetIndex;
import io.mpreg.engine.route.UnifiedMessage;
import io.mpreg.engine.topic.TopicName;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * The evaluation of a topic's many filters outside the sequencer lock, so that they do not delay
 * other topics. The result is used only if the route is still the same when the lock is back.
 *
 * <p><b>Threads.</b> Needs the sequencer lock.
 */
public final class Prefilter {
    private record Result(
            TargetIndex index, Priority priority, Headers headers, List<Target> targets) {}

    private final Router router;
    private final Sequencer sequencer;
    private final AtomicReference<@Nullable Result> latest = new AtomicReference<>();

    Prefilter(Router router, Sequencer sequencer) {
        this.router = router;
        this.sequencer = sequencer;
    }

    /** Returns whether {@link #run} is worthwhile, and able to release the lock. */
    public boolean isDue(TopicName topic, Priority priority) {
        return !router.isQuick(topic, priority) && sequencer.isOutermost();
    }

    /**
     * Releases the lock while it finds the receivers of the next message. Call it only between two
     * messages.
     */
    public void run(TopicName topic, Priority priority, Headers headers) {
        Result result;
        try {
            sequencer.unlock();
            TargetIndex index = router.prepare(topic, priority);
            result = new Result(index, priority, headers, index.candidates(priority, headers));
        } finally {
            sequencer.lock();
        }
        latest.set(result);
        // A result that stayed would keep the listeners of an undeployed application.
        sequencer.defer(() -> latest.compareAndSet(result, null));
    }

    /** Works like {@link #run} if that is due. */
    public void before(UnifiedMessage message) {
        if (message.kind() == MessageKind.PUBSUB && isDue(message.topic(), message.priority())) {
            run(message.topic(), message.priority(), message.headers());
        }
    }

    /** Returns the targets of a route that may want a message. Any thread may call it. */
    public List<Target> candidates(RouteResult route, UnifiedMessage message) {
        Result known = latest.get();
        return known != null
                        && known.index == route.index()
                        && known.priority == message.priority()
                        && known.headers.equals(message.headers())
                ? known.targets
                : route.index().candidates(message.priority(), message.headers());
    }
}
