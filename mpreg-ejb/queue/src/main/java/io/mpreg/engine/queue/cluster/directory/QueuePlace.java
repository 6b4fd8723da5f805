package io.mpreg.engine.queue.cluster.directory;

import io.mpreg.engine.queue.definition.KnownQueue;
import io.mpreg.engine.queue.definition.QueueDefinition;
import io.mpreg.engine.queue.live.BindingInterest;
import io.mpreg.engine.queue.live.LiveQueue;
import io.mpreg.engine.route.Reach;
import io.mpreg.engine.route.Router;
import io.mpreg.engine.topic.TopicPattern;
import java.util.LinkedHashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One queue of the registry as this node sees it at one moment.
 *
 * @param queue the running queue, if this node is its home and holds it
 * @param conformed the last definition that the running queue has taken
 * @param ready true if that is the present one
 * @param bindings the interests that stand for the queue in this node's router
 */
record QueuePlace(
        KnownQueue known,
        QueueLocation location,
        @Nullable LiveQueue queue,
        @Nullable KnownQueue conformed,
        boolean ready,
        Set<BindingInterest> bindings) {
    /** Returns the interests of a queue that is reached in some way. */
    static Set<BindingInterest> interests(QueueDefinition queue, Reach reach) {
        Set<BindingInterest> all = new LinkedHashSet<>();
        queue.bindings().forEach(binding -> all.addAll(BindingInterest.of(binding, reach)));
        return all.isEmpty() ? Set.of() : all;
    }

    /**
     * Replaces interests in a router. New ones come first, so that no pattern is unbound in
     * between.
     */
    static void reroute(Router router, Set<BindingInterest> before, Set<BindingInterest> wanted) {
        wanted.stream()
                .filter(one -> !before.contains(one))
                .forEach(one -> router.add(TopicPattern.of(one.pattern()), one));
        before.stream()
                .filter(one -> !wanted.contains(one))
                .forEach(one -> router.remove(TopicPattern.of(one.pattern()), one));
    }
}
