package io.mpreg.engine.session.topic;

import io.mpreg.engine.route.UnifiedMessage;
import io.mpreg.engine.transport.Outgoing;
import io.mpreg.wire.json.JsonWriter;

/** The notice that tells a client the mark of a subscription's next message. */
record MarkNotice(SubscriptionFeed feed, UnifiedMessage message, long mark) implements Outgoing {

    private static final int ENVELOPE = 70;

    @Override
    public int size() {
        return ENVELOPE + feed.id().length();
    }

    @Override
    public boolean isWanted() {
        return feed.wants(message);
    }

    @Override
    public void write(JsonWriter out) {
        out.begin()
                .field("op", "subscription.mark")
                .field("subscription", feed.id())
                .field("mark", mark)
                .end();
    }
}
