package io.mpreg.engine.session.topic;

import io.mpreg.api.MpregException;
import io.mpreg.api.topic.Subscription;
import io.mpreg.engine.memory.IdIndex;
import io.mpreg.engine.pubsub.spi.BatchedListener;
import io.mpreg.engine.pubsub.spi.LocalSubscription;
import io.mpreg.engine.pubsub.spi.MessageBatch;
import io.mpreg.engine.route.UnifiedMessage;
import io.mpreg.engine.session.core.SessionCore;
import io.mpreg.engine.transport.Recipient;
import io.mpreg.engine.transport.TimestampFormat;
import io.mpreg.wire.text.LogText;
import io.mpreg.wire.topic.TopicForms;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * One subscription of a session. It requests only as many messages from the engine as its outbox
 * window and the client's credit allow. The rest waits in the engine under the slow-consumer
 * policy.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
final class SubscriptionFeed extends Recipient implements BatchedListener {

    private static final Logger LOG = System.getLogger(SubscriptionFeed.class.getName());
    private static final int MIN_WINDOW = 8;
    private static final int MAX_WINDOW = 1024;

    /** Window size in messages until their average size is known. */
    private static final int INITIAL_WINDOW = 128;

    private final SessionCore session;
    private final IdIndex<SubscriptionFeed> feeds;
    private final String tag;
    private final SubscriptionCredit credit;
    private final String durable;
    private final boolean persistent;
    private final boolean continues;
    private final boolean yields;
    private final boolean longRetries;
    private final boolean setAside;

    /** Null if the client acknowledges by itself, or there is nothing to acknowledge. */
    private final @Nullable ReadProofs proofs;

    /** The last mark of this feed, or of those that it has replaced. */
    private final AtomicLong lastMark = new AtomicLong();

    private volatile boolean live = true;

    private volatile @Nullable Successor successor;

    /** Moving average, written by the delivering thread. */
    private volatile int averageBytes;

    // Guarded by this.
    private @Nullable Subscription subscription;
    private @Nullable MpregException failure;
    private boolean opened;

    /**
     * Creates a feed.
     *
     * @param feeds the session's feeds by id
     * @param proofs acknowledges in place of the client; null if that is not needed
     */
    SubscriptionFeed(
            SessionCore session,
            IdIndex<SubscriptionFeed> feeds,
            String id,
            TopicForms.Subscribe request,
            @Nullable ReadProofs proofs) {
        // A joined push could pass the notice of its mark.
        super(id, session.isBinary(), request.joined() && !request.spec().persistent());
        this.session = session;
        this.feeds = feeds;
        this.tag = request.tag();
        this.credit = new SubscriptionCredit(request.spec().credit());
        this.durable = request.spec().durable().orElse("");
        this.persistent = request.spec().persistent();
        this.continues = request.continues() || !request.acks();
        this.longRetries = request.longRetries();
        this.setAside = request.setAside();
        this.proofs = proofs;
        this.yields = request.yields();
        this.averageBytes = session.host().settings().windowBytes() / INITIAL_WINDOW;
    }

    @Override
    public boolean yields() {
        return yields;
    }

    /** Takes ownership of the subscription. */
    synchronized void subscribed(Subscription made) {
        subscription = made;
    }

    /** Starts deliveries. Called once the reply to {@code subscribe} is queued. */
    void open() {
        MpregException over;
        synchronized (this) {
            opened = true;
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

    @Override
    protected TimestampFormat timestamps() {
        return session.host().timestamps();
    }

    /** Returns the durable name; empty if there is none. */
    String durable() {
        return durable;
    }

    String tag() {
        return tag;
    }

    long lastMark() {
        return lastMark.get();
    }

    boolean isLive() {
        return live;
    }

    /** Keeps the waiting messages of a replaced subscription if its successor matches them. */
    @Override
    protected boolean wants(UnifiedMessage message) {
        Successor by = successor;
        return live || (by != null && by.covers(message) && by.feed.wants(message));
    }

    @Override
    public void ended(MpregException why) {
        boolean known;
        synchronized (this) {
            failure = why;
            known = opened;
        }
        if (known) {
            notifyEnded(why);
        }
    }

    private void notifyEnded(MpregException why) {
        feeds.removeValue(this);
        session.send(new SubscriptionEnded(this, why), false);
    }

    /** Adds credit from the client. */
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
        if (persistent) {
            pushMarked(batch, replayed);
        } else {
            session.push(this, batch::get, batch.count(), replayed);
        }
    }

    /* Corked, so that messages share their frames with what comes before or behind them. */
    private void pushMarked(MessageBatch batch, int replayed) {
        ReadProofs by = proofs;
        session.host()
                .cork()
                .during(
                        by == null
                                ? () -> pushWithNotices(batch)
                                : () -> pushForProof(batch, replayed, by));
    }

    private void pushWithNotices(MessageBatch batch) {
        for (int i = 0; i < batch.count(); i++) {
            UnifiedMessage message = batch.get(i);
            if (batch.mark(i) != MessageBatch.NO_MARK) {
                lastMark.set(batch.mark(i));
                session.send(new MarkNotice(this, message, batch.mark(i)), false);
            }
            session.push(this, only -> message, 1, batch.isReplayed(i) ? 1 : 0);
        }
    }

    private void pushForProof(MessageBatch batch, int replayed, ReadProofs by) {
        session.push(this, batch::get, batch.count(), replayed);
        for (int i = batch.count() - 1; i >= 0; i--) {
            if (batch.mark(i) != MessageBatch.NO_MARK) {
                by.expect(this, batch.mark(i));
                return;
            }
        }
    }

    @Override
    public boolean acknowledges() {
        return persistent;
    }

    @Override
    public boolean isConnected() {
        return !session.isClosed();
    }

    @Override
    public boolean retries() {
        return longRetries;
    }

    @Override
    public boolean setsAside() {
        return setAside;
    }

    @Override
    public boolean continues() {
        return continues;
    }

    /** Acknowledges the messages up to a mark, which the client is known to have read. */
    void read(long mark) {
        if (isHeard()) {
            session.client().acknowledge(durable, mark);
        }
    }

    /**
     * Returns whether the client still listens under the durable name. Otherwise the outbox or the
     * client may have discarded the messages.
     */
    private boolean isHeard() {
        Successor by = successor;
        return !session.isClosed()
                && (live || (by != null && by.feed.durable.equals(durable) && by.feed.isHeard()));
    }

    /*
     * While a frame is handled, the cork batches the output, so delivery can be immediate.
     */
    @Override
    public boolean isPrompt() {
        return session.host().cork().isActive();
    }

    @Override
    protected void left(int messages) {
        if (credit.left(messages)) {
            replenish();
        }
    }

    /*
     * Requests as many messages from the engine as the window allows.
     */
    private void replenish() {
        Subscription to;
        synchronized (this) {
            to = opened ? subscription : null;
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
                    "subscription " + LogText.of(id()) + " refused more credit",
                    LogText.of(e));
        }
    }

    /*
     * Uses the minimum window while more than a quarter of the outbox is full.
     */
    private int window() {
        long full = session.host().settings().outbox().maxBytes();
        int limit = session.outbox().bytes() > full / 4 ? MIN_WINDOW : MAX_WINDOW;
        int fitting = session.host().settings().windowBytes() / averageBytes;
        // Long messages lower the minimum, so that many subscriptions fit into the outbox.
        int fewest = (int) Math.max(1, Math.min(MIN_WINDOW, full / 8 / averageBytes));
        return Math.max(fewest, Math.min(limit, fitting));
    }

    boolean unsubscribe() {
        live = false;
        Subscription ending;
        synchronized (this) {
            ending = subscription;
        }
        return ending != null && ending.unsubscribe();
    }

    /** Unsubscribes and logs any failure. Returns true, for use with {@code removeIf}. */
    boolean unsubscribeQuietly() {
        try {
            unsubscribe();
        } catch (RuntimeException e) {
            LOG.log(
                    Level.WARNING,
                    "subscription " + LogText.of(id()) + " failed to close",
                    LogText.of(e));
        }
        return true;
    }

    /** Hands over to a new subscription with the same id. */
    void replaced(SubscriptionFeed other, Subscription made) {
        successor = new Successor(other, made);
        live = false;
        other.lastMark.accumulateAndGet(lastMark(), Math::max);
    }

    /** The subscription that replaced this one. */
    private record Successor(SubscriptionFeed feed, Subscription made) {
        boolean covers(UnifiedMessage message) {
            return made instanceof LocalSubscription local && local.covers(message);
        }
    }
}
