package io.mpreg.engine.session.topic;

import io.mpreg.api.Guarantee;
import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.PublishReceipt;
import io.mpreg.engine.pubsub.Burst;
import io.mpreg.engine.pubsub.spi.OrderedPublisher;
import io.mpreg.engine.session.core.SessionCore;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Publishes the compact publications of one frame in bursts, and merges their replies.
 *
 * <p><b>Threads.</b> Belongs to the thread that handles the frame.
 */
public final class PublishBurst {

    /** Number of publications after which a run ends, so that other publishers get their turn. */
    private static final int MAX_PUBLICATIONS = 64;

    /** Payload bytes after which a run ends, because other publishers wait during validation. */
    private static final long MAX_BYTES = 64 << 10;

    private final SessionCore session;
    private final Burst burst;

    /** Replies to send after the burst. */
    private final List<Runnable> replies = new ArrayList<>(2);

    private boolean begun;
    private int done;
    private int failed;
    private long bytes;
    private long started;

    // The reply being merged, for consecutive ids.
    private @Nullable PublishReceipt receipt;
    private long first;
    private int count;

    public PublishBurst(SessionCore session) {
        this.session = session;
        this.burst = session.client().burst();
    }

    /**
     * Publishes a message.
     *
     * @param ranges whether the client accepts one reply for several requests
     */
    public void add(long number, Publication publication, boolean ranges) {
        if (publication.guarantee() != Guarantee.FIRE_AND_FORGET
                || (session.client().topics() instanceof OrderedPublisher ordered
                        && ordered.holdsBack())) {
            // A guaranteed publication waits for storage and must not hold up the burst.
            end();
            TopicOperations.publish(session, number, publication);
            return;
        }
        if (!begun) {
            started = session.host().platform().clock().nanos();
            burst.begin();
            begun = true;
        }
        try {
            reply(number, session.client().topics().publish(publication), ranges);
            done++;
        } catch (RuntimeException | Error e) {
            failed++;
            long since = started;
            replies.add(() -> session.refuse(number, "publish", since, e));
        }
        bytes += publication.payload() instanceof Payload payload ? payload.size() : 0;
        if (done + failed >= MAX_PUBLICATIONS || bytes >= MAX_BYTES) {
            end();
        }
    }

    private void reply(long number, PublishReceipt next, boolean ranges) {
        PublishReceipt before = receipt;
        if (before != null && ranges && number == first + count && follows(next, before)) {
            count++;
            return;
        }
        finishReply();
        receipt = next;
        first = number;
        count = 1;
    }

    private boolean follows(PublishReceipt next, PublishReceipt before) {
        Ulid id = next.messageId();
        Ulid from = before.messageId();
        return id.high() == from.high()
                && id.low() == from.low() + count
                && next.matched() == before.matched()
                && next.givenCorrelation().isEmpty()
                && before.givenCorrelation().isEmpty();
    }

    private void finishReply() {
        PublishReceipt before = receipt;
        if (before != null) {
            PublishReply reply = new PublishReply(first, before, count);
            replies.add(() -> session.send(reply, true));
            receipt = null;
        }
    }

    /** Ends the burst, which starts its deliveries, and sends the replies. */
    public void end() {
        if (!begun) {
            return;
        }
        begun = false;
        Optional<CompletableFuture<Void>> pause = burst.end();
        if (done > 0) {
            session.requests().completed("publish", done, started);
        }
        finishReply();
        if (pause.isPresent()) {
            // Late replies slow the client down while another node lags behind.
            List<Runnable> late = List.copyOf(replies);
            pause.get().thenRun(() -> late.forEach(Runnable::run));
        } else {
            replies.forEach(Runnable::run);
        }
        replies.clear();
        done = 0;
        failed = 0;
        bytes = 0;
    }
}
