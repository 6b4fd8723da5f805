package io.mpreg.client.topic;

import io.mpreg.api.MpregException;
import io.mpreg.client.ConnectionState;
import io.mpreg.client.connection.Connection;
import io.mpreg.client.request.Request;
import io.mpreg.wire.topic.Rejection;
import io.mpreg.wire.topic.TopicForms;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Acknowledges the guaranteed messages of persistent names. An acknowledgement covers all earlier
 * messages of its name, so each name has one in flight and only its latest mark waits.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
final class MarkAcks {

    private static final Duration RETRY = Duration.ofSeconds(1);

    /**
     * The number under which the node keeps a message.
     *
     * @param link the epoch of the link on which it is valid
     */
    record Mark(String durable, long link, long number) {

        boolean isAfter(Mark other) {
            return link == other.link ? number > other.number : link > other.link;
        }
    }

    private final Connection connection;

    // Guarded by this; all by durable name.
    private final Map<String, Mark> inFlight = new HashMap<>();
    private final Map<String, Mark> waiting = new HashMap<>();

    /** The first message of the link that no listener has got. No later one may be acknowledged. */
    private final Map<String, Mark> gaps = new HashMap<>();

    /** The last message that the node has taken back behind a rejected one. */
    private final Map<String, Mark> takenBack = new HashMap<>();

    MarkAcks(Connection connection) {
        this.connection = connection;
    }

    /** Acknowledges a message whose listener has returned. */
    void handled(Mark mark) {
        synchronized (this) {
            if (followsGap(mark)) {
                return;
            }
            if (inFlight.putIfAbsent(mark.durable, mark) != null) {
                // A subscription that has ended may still report older marks.
                waiting.merge(mark.durable, mark, (one, other) -> one.isAfter(other) ? one : other);
                return;
            }
        }
        send(mark);
    }

    /**
     * Gives back a message that the listener cannot decode. It waits for the answer, because the
     * next acknowledgement would end the message.
     */
    void unreadable(Mark mark, String error) {
        if (isCurrent(mark) && !followsGap(mark)) {
            try {
                connection.await(request(mark, Optional.of(error), Optional.empty()));
            } catch (MpregException e) {
                dropped(mark);
            }
        }
    }

    /**
     * Rejects a message, and waits to learn which later ones come again behind it. Without an
     * answer all of its link do.
     */
    void reject(Mark mark, Rejection rejection) {
        long through = Long.MAX_VALUE;
        if (isCurrent(mark) && !followsGap(mark)) {
            try {
                through =
                        TopicForms.ACK
                                .reply()
                                .read(
                                        connection.await(
                                                request(
                                                        mark,
                                                        Optional.empty(),
                                                        Optional.of(rejection))))
                                .skipThrough();
            } catch (MpregException e) {
                dropped(mark);
            }
        }
        synchronized (this) {
            takenBack.put(mark.durable, new Mark(mark.durable, mark.link, through));
        }
    }

    /** Returns whether a message would overtake a rejected one. */
    synchronized boolean isTakenBack(Mark mark) {
        Mark last = takenBack.get(mark.durable);
        return last != null && !mark.isAfter(last);
    }

    private synchronized boolean followsGap(Mark mark) {
        Mark gap = gaps.get(mark.durable);
        return gap != null && gap.link == mark.link && mark.isAfter(gap);
    }

    /* Returns whether it is the first gap of its link. */
    private synchronized boolean noteGap(Mark mark) {
        Mark gap = gaps.get(mark.durable);
        boolean first = gap == null || gap.link < mark.link;
        if (first) {
            gaps.put(mark.durable, mark);
        } else {
            gaps.computeIfPresent(
                    mark.durable,
                    (name, known) -> known.link == mark.link && known.isAfter(mark) ? mark : known);
        }
        return first;
    }

    /** Has the node send a dropped message and the later ones again, over a new link. */
    void dropped(Mark mark) {
        if (noteGap(mark)) {
            later(mark, connection::drainLink);
        }
    }

    /**
     * Sends the waiting marks now, ahead of a request that makes the node take its messages back.
     */
    void flush() {
        List<Mark> due;
        synchronized (this) {
            due = List.copyOf(waiting.values());
        }
        due.forEach(mark -> connection.request(request(mark)));
    }

    private void send(Mark mark) {
        connection.request(request(mark)).whenComplete((reply, failure) -> answered(mark, failure));
    }

    private static Request request(Mark mark) {
        return request(mark, Optional.empty(), Optional.empty());
    }

    private static Request request(
            Mark mark, Optional<String> unreadable, Optional<Rejection> rejected) {
        return Request.of(
                        TopicForms.ACK,
                        new TopicForms.Acknowledgement(
                                mark.durable, mark.number, unreadable, rejected))
                .onLink(mark.link);
    }

    private void answered(Mark mark, @Nullable Throwable failure) {
        Mark next;
        synchronized (this) {
            next = waiting.remove(mark.durable);
            inFlight.compute(mark.durable, (name, before) -> next);
        }
        if (next != null) {
            send(next);
        } else if (failure != null) {
            // A full name gets no further message whose acknowledgement would cover this one.
            later(mark, () -> retry(mark));
        }
    }

    private void retry(Mark mark) {
        synchronized (this) {
            if (inFlight.putIfAbsent(mark.durable, mark) != null) {
                return;
            }
        }
        send(mark);
    }

    private void later(Mark mark, Runnable action) {
        if (isCurrent(mark)) {
            connection
                    .threads()
                    .after(
                            RETRY,
                            () -> {
                                if (isCurrent(mark)) {
                                    action.run();
                                }
                            });
        }
    }

    private boolean isCurrent(Mark mark) {
        return connection.epoch() == mark.link && connection.state() != ConnectionState.CLOSED;
    }
}
