package io.mpreg.engine.session.topic;

import io.mpreg.api.MpregException;
import io.mpreg.api.topic.Subscription;
import io.mpreg.engine.log.LogText;
import io.mpreg.engine.pubsub.spi.BatchedListener;
import io.mpreg.engine.pubsub.spi.LocalSubscription;
import io.mpreg.engine.pubsub.spi.MessageBatch;
import io.mpreg.engine.route.UnifiedMessage;
import io.mpreg.engine.session.core.SessionCore;
import io.mpreg.engine.transport.Recipient;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Map;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/**
 * One subscription of a session. It lets the engine deliver only so much at a time as may wait in
 * the outbox; the rest waits at the engine's subscription, where its policy for slow consumers
 * rules. What the client allows by credit bounds it as well.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
final class SubscriptionFeed extends Recipient implements BatchedListener {

    private static final Logger LOG = System.getLogger(SubscriptionFeed.class.getName());
    private static final int MIN_WINDOW = 8;
    private static final int MAX_WINDOW = 1024;

    /** Into how many messages the window is divided before their size is known. */
    private static final int INITIAL_WINDOW = 128;

    private final SessionCore session;
    private final Map<String, SubscriptionFeed> feeds;
    private final String tag;
    private final SubscriptionCredit credit;
    private volatile boolean live = true;

    private volatile @Nullable Successor successor;

    /** About how many bytes a message has; set by the one who delivers. */
    private volatile int averageBytes;

    // Guarded by this.
    private @Nullable Subscription subscription;
    private @Nullable MpregException failure;

    /**
     * @param tag by which the client knows this one from others under its id; empty for none
     * @param credit how many messages the client allows; as many as there are if empty
     * @param joined whether the client understands messages of several subscriptions
     */
    SubscriptionFeed(
            SessionCore session,
            Map<String, SubscriptionFeed> feeds,
            String id,
            String tag,
            OptionalInt credit,
            boolean joined) {
        super(id, session.isBinary(), joined, session.host().timestamps());
        this.session = session;
        this.feeds = feeds;
        this.tag = tag;
        this.credit = new SubscriptionCredit(credit);
        this.averageBytes = session.host().settings().windowBytes() / INITIAL_WINDOW;
    }

    /** Lets it begin; the client knows about it. */
    void open(Subscription made) {
        MpregException over;
        synchronized (this) {
            subscription = made;
            over = failure;
        }
        if (over == null) {
            replenish();
        } else {
            notifyEnded(over);
        }
    }

    @Override
    public String client() {
        return session.name();
    }

    String tag() {
        return tag;
    }

    boolean isLive() {
        return live;
    }

    /**
     * Whether a message that waits for the connection is still to go. What came before another
     * subscription took the id goes to that one, if it wants it.
     */
    @Override
    protected boolean wants(UnifiedMessage message) {
        Successor by = successor;
        return live || by != null && by.covers(message) && by.feed.wants(message);
    }

    @Override
    public void ended(MpregException why) {
        boolean known;
        synchronized (this) {
            failure = why;
            known = subscription != null;
        }
        if (known) {
            notifyEnded(why);
        }
    }

    private void notifyEnded(MpregException why) {
        feeds.remove(id(), this);
        session.send(new SubscriptionEnded(this, why), false);
    }

    /** The client allows more messages. */
    void allow(int messages) {
        credit.add(messages);
        replenish();
    }

    @Override
    public void onMessages(MessageBatch batch) {
        long bytes = 0;
        int replayed = 0;
        for (int i = 0; i < batch.count(); i++) {
            bytes += sizeOf(batch.get(i));
            replayed += batch.isReplayed(i) ? 1 : 0;
        }
        int mean = (int) (bytes / batch.count());
        averageBytes = Math.max(1, (averageBytes * 7 + mean) >>> 3);
        session.push(this, batch::get, batch.count(), replayed);
    }

    /* What a frame publishes goes to the outboxes at once, which send when it is through. */
    @Override
    public boolean isPrompt() {
        return session.host().cork().isActive();
    }

    /** So many messages left the outbox. */
    @Override
    protected void left(int messages) {
        if (credit.left(messages)) {
            replenish();
        }
    }

    /* The engine gets as much as there is room for. */
    private void replenish() {
        Subscription to;
        synchronized (this) {
            to = subscription;
        }
        while (to != null && live) {
            int more = credit.grant(this::window);
            if (more > 0) {
                request(to, more);
            }
            if (!credit.isDue()) {
                return;
            }
        }
    }

    private void request(Subscription to, int more) {
        try {
            to.request(more);
        } catch (MpregException e) {
            LOG.log(
                    Level.DEBUG,
                    "subscription " + LogText.of(id()) + " takes no more credit",
                    LogText.of(e));
        }
    }

    /* While much waits in the outbox on the whole, each subscription keeps to the least. */
    private int window() {
        long full = session.host().settings().outbox().maxBytes();
        int most = session.outbox().bytes() > full / 4 ? MIN_WINDOW : MAX_WINDOW;
        int fitting = session.host().settings().windowBytes() / averageBytes;
        // Of long messages so few that many subscriptions fit into the outbox.
        int fewest = (int) Math.max(1, Math.min(MIN_WINDOW, full / 8 / averageBytes));
        return Math.max(fewest, Math.min(most, fitting));
    }

    boolean unsubscribe() {
        live = false;
        Subscription ending;
        synchronized (this) {
            ending = subscription;
        }
        return ending != null && ending.unsubscribe();
    }

    /** Ends it, whatever happens; always true. */
    boolean unsubscribeQuietly() {
        try {
            unsubscribe();
        } catch (RuntimeException e) {
            LOG.log(
                    Level.WARNING,
                    "subscription " + LogText.of(id()) + " did not end well",
                    LogText.of(e));
        }
        return true;
    }

    /** Another subscription has taken its id, and its place in the engine. */
    void replaced(SubscriptionFeed other, Subscription made) {
        successor = new Successor(other, made);
        live = false;
    }

    /** Who has taken the id of a subscription. */
    private record Successor(SubscriptionFeed feed, Subscription made) {
        boolean covers(UnifiedMessage message) {
            return made instanceof LocalSubscription local && local.covers(message);
        }
    }
}
