package io.mpreg.engine.pubsub.persistent;

import io.mpreg.api.spi.Abandonable;
import io.mpreg.engine.pubsub.deliver.ListenerAdapter;
import io.mpreg.engine.pubsub.spi.LocalSubscription;
import io.mpreg.engine.pubsub.spi.SubscriptionTerms;
import io.mpreg.engine.route.UnifiedMessage;
import java.util.concurrent.CompletionStage;

/** The handle of a subscription under a persistent name. */
final class NameHandle implements LocalSubscription, Abandonable {

    final NameFeed feed;
    final ListenerAdapter listener;

    private final SubscriptionTerms terms;
    private final int replayed;
    private final boolean truncated;

    NameHandle(NameFeed feed, SubscribeRequest request, long replayed, boolean truncated) {
        this.feed = feed;
        this.listener = request.listener();
        this.terms = request.terms();
        this.replayed = (int) Math.min(Integer.MAX_VALUE, replayed);
        this.truncated = truncated;
    }

    @Override
    public String id() {
        return listener.id();
    }

    @Override
    public boolean isOver() {
        return feed.listener() != listener;
    }

    @Override
    public boolean covers(UnifiedMessage message) {
        return terms.covers(message);
    }

    @Override
    public int replayed() {
        return replayed;
    }

    @Override
    public boolean truncated() {
        return truncated;
    }

    @Override
    public void request(int messages) {
        feed.request(listener, SubscriptionTerms.checkCredit(messages));
    }

    @Override
    public CompletionStage<Void> ended() {
        return listener.ended();
    }

    @Override
    public void abandon() {
        if (!isOver()) {
            feed.release();
        }
        listener.end(null);
    }

    @Override
    public boolean unsubscribe() {
        boolean detached = feed.unsubscribe(listener);
        // It may have lost its place to a replacement.
        listener.end(null);
        return detached;
    }
}
