package io.mpreg.engine.session.queue;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.spi.TakeSource;
import io.mpreg.engine.queue.spi.client.NodeTakes;
import io.mpreg.engine.transport.Outgoing;
import io.mpreg.engine.transport.SizeEstimate;
import io.mpreg.wire.json.JsonWriter;
import io.mpreg.wire.queue.ConsumerForms;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * The takes of a session's pull consumer. The request is answered at once, and the push {@code
 * take.ended} follows the deliveries. So a long wait holds no request open, and does not count as
 * latency of the connection.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
final class FeedTakes {

    private final ConsumerFeed feed;
    private final NodeTakes takes;

    /**
     * The take whose end is not written yet. So a client that does not read gets no further one.
     */
    private final AtomicReference<@Nullable Take> open = new AtomicReference<>();

    FeedTakes(ConsumerFeed feed, NodeTakes takes) {
        this.feed = feed;
        this.takes = takes;
    }

    void begin(ConsumerForms.Take request) {
        Take take = new Take(request.take());
        if (!open.compareAndSet(null, take)) {
            throw MpregException.of(
                    ErrorCode.CONFLICT,
                    "consumer '" + feed.id() + "' has an open take; wait for its take.ended",
                    Map.of("consumer", feed.id()));
        }
        feed.sweep();
        TakeSource.Round round = takes.ask(request.max(), request.waitTime());
        take.withdrawal = round.withdrawal();
        round.answered()
                .whenComplete(
                        (answered, failure) ->
                                feed.sendInOrder(
                                        new Ended(
                                                take,
                                                failure == null
                                                        ? null
                                                        : feed.session
                                                                .host()
                                                                .clientError(
                                                                        failure,
                                                                        ConsumerForms.TAKE
                                                                                .name()))));
    }

    /** Counts a delivery for the open take. */
    void delivered() {
        Take take = open.get();
        if (take != null) {
            take.delivered.incrementAndGet();
        }
    }

    /** Ends the wait of a take, unless that is over. */
    void withdraw(long number) {
        Take take = open.get();
        if (take != null && take.number == number) {
            take.withdrawal.run();
        }
    }

    private static final class Take {
        final long number;
        final AtomicInteger delivered = new AtomicInteger();
        volatile Runnable withdrawal = () -> {};

        Take(long number) {
            this.number = number;
        }
    }

    /** The push {@code take.ended}. */
    private final class Ended implements Outgoing {
        private static final int ENVELOPE = 120;

        private final Take take;
        private final int delivered;
        private final @Nullable MpregException failure;

        Ended(Take take, @Nullable MpregException failure) {
            this.take = take;
            this.delivered = take.delivered.get();
            this.failure = failure;
        }

        @Override
        public int size() {
            int error =
                    failure == null
                            ? 0
                            : String.valueOf(failure.getMessage()).length()
                                    + SizeEstimate.of(failure.details());
            return ENVELOPE + feed.id().length() + error;
        }

        @Override
        public boolean isWanted() {
            return feed.isLive();
        }

        @Override
        public void write(JsonWriter out) {
            open.compareAndSet(take, null);
            out.begin()
                    .field("op", "take.ended")
                    .field("consumer", feed.id())
                    .field("take", take.number)
                    .field("delivered", delivered);
            if (failure != null) {
                out.field("code", failure.code().id())
                        .field("message", failure.getMessage())
                        .field("details", failure.details());
            }
            out.end();
        }

        @Override
        public void completed() {
            feed.left(size());
        }
    }
}
