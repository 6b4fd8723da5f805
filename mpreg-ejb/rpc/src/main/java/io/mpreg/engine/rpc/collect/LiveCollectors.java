package io.mpreg.engine.rpc.collect;

import io.mpreg.api.MpregSystem;
import io.mpreg.engine.pubsub.spi.Moment;
import io.mpreg.engine.pubsub.spi.MomentSource;
import io.mpreg.engine.pubsub.spi.TopicCollector;
import io.mpreg.engine.route.InterestKind;
import io.mpreg.engine.route.RouteReceiver;
import io.mpreg.engine.route.Router;
import io.mpreg.engine.route.UnifiedMessage;
import io.mpreg.engine.time.UlidSource;
import io.mpreg.engine.topic.TopicPattern;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * The collectors of an engine without pub/sub, which is alone. They pass on what its router
 * dispatches, and keep nothing.
 *
 * <p><b>Threads.</b> Thread-safe. Listeners run on the dispatching thread.
 */
public final class LiveCollectors implements TopicCollector.Source {

    private final Router router;
    private final MomentSource moments;

    public LiveCollectors(Router router, UlidSource ulids) {
        this.router = router;
        this.moments = new MomentSource(ulids);
    }

    @Override
    public Moment now() {
        return moments.next();
    }

    @Override
    public TopicCollector own(TopicCollector.Listener listener) {
        return new Live(listener);
    }

    @Override
    public TopicCollector replicated(int replicas, TopicCollector.Listener listener) {
        throw new IllegalStateException("replicated requests need pub/sub");
    }

    /** A collector that is an interest in the router. */
    private final class Live implements TopicCollector, RouteReceiver {
        private final Listener listener;
        private List<TopicPattern> patterns = List.of();

        Live(Listener listener) {
            this.listener = listener;
        }

        @Override
        public List<TopicPattern> inherited() {
            return List.of();
        }

        @Override
        public Coverage collect(
                List<TopicPattern> wanted, Set<TopicPattern> unwanted, boolean urgent) {
            route(wanted);
            return new Coverage(wanted, CompletableFuture.completedFuture(true));
        }

        private void route(List<TopicPattern> wanted) {
            wanted.forEach(pattern -> router.add(pattern, this));
            patterns.stream()
                    .filter(pattern -> !wanted.contains(pattern))
                    .forEach(pattern -> router.remove(pattern, this));
            patterns = wanted;
        }

        @Override
        public void accept(UnifiedMessage message) {
            listener.take(new Collected(message, now(), message.timestamp()));
        }

        @Override
        public CompletableFuture<?> caughtUp() {
            return CompletableFuture.completedFuture(true);
        }

        @Override
        public void close() {
            route(List.of());
        }

        @Override
        public InterestKind kind() {
            return InterestKind.HANDLER;
        }

        @Override
        public MpregSystem system() {
            return MpregSystem.RPC;
        }

        @Override
        public String id() {
            return "awaited-events";
        }

        @Override
        public boolean isOnEveryNode() {
            return true;
        }
    }
}
