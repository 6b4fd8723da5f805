package io.mpreg.history;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The record of all sends, deliveries and acknowledgements of a queue whose messages have ordering
 * keys. The messages of one key, from whichever sender, must form a linearizable FIFO queue, which
 * a message leaves with its first delivery.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class QueueAudit {
    private static final int UNDELIVERED = -1;

    private final List<Message> messages = new ArrayList<>();
    private final Map<String, Key> keys = new TreeMap<>();
    private long redelivered;
    private long back;

    /**
     * The counts so far.
     *
     * @param missing the confirmed messages without a delivery; they are lost if the queue is empty
     * @param back the deliveries and acknowledgements of messages whose acknowledgement was
     *     confirmed before
     * @param outOfOrder the confirmed messages that came after a later one of the same sender and
     *     key
     */
    public record Totals(
            long sent,
            long confirmed,
            long missing,
            long back,
            long outOfOrder,
            long redelivered) {}

    private record Step(boolean enqueues, int message) {}

    /** The numbers of messages that have entered and left. */
    private record Position(int entered, int left) {}

    private record Key(History<Step, Boolean> history, List<Integer> delivered) {}

    private static final class Message {
        final String sender;
        final Key key;
        final History<Step, Boolean>.Call send;
        int rank = UNDELIVERED;
        boolean confirmed;
        boolean acknowledged;

        Message(int number, String sender, Key key) {
            this.sender = sender;
            this.key = key;
            this.send = key.history.invoke(new Step(true, number));
        }

        boolean isUncertain() {
            return !confirmed && rank == UNDELIVERED;
        }

        /* The confirmation or the delivery, whichever comes first, proves that the send has taken effect. */
        void stored() {
            if (isUncertain()) {
                send.returned(true);
            }
        }
    }

    /** Records a send before it starts, and returns the number that its message must carry. */
    public synchronized int sending(String sender, String key) {
        messages.add(
                new Message(
                        messages.size(),
                        sender,
                        keys.computeIfAbsent(
                                key, name -> new Key(new History<>(), new ArrayList<>()))));
        return messages.size() - 1;
    }

    public synchronized void confirmed(int number) {
        messages.get(number).stored();
        messages.get(number).confirmed = true;
    }

    /** Records a delivery, before it is acknowledged. */
    public synchronized void delivered(int number) {
        Message message = messages.get(number);
        if (message.acknowledged) {
            back++;
        } else if (message.rank != UNDELIVERED) {
            redelivered++;
        } else {
            message.stored();
            message.rank = message.key.delivered.size();
            message.key.delivered.add(number);
            message.key.history.invoke(new Step(false, number)).returned(true);
        }
    }

    /** Records that an acknowledgement is confirmed. */
    public synchronized void acknowledged(int number) {
        back += messages.get(number).acknowledged ? 1 : 0;
        messages.get(number).acknowledged = true;
    }

    public synchronized Totals totals() {
        return new Totals(
                messages.size(),
                count(one -> one.confirmed),
                count(one -> one.confirmed && one.rank == UNDELIVERED),
                back,
                keys.values().stream().mapToLong(this::outOfOrder).sum(),
                redelivered);
    }

    private long count(Predicate<Message> condition) {
        return messages.stream().filter(condition).count();
    }

    private long outOfOrder(Key key) {
        Map<String, Integer> latest = new HashMap<>();
        long late = 0;
        for (int number : key.delivered) {
            Message message = messages.get(number);
            if (message.confirmed && latest.merge(message.sender, number, Math::max) > number) {
                late++;
            }
        }
        return late;
    }

    /**
     * Checks the history of each key, once the queue is empty, and returns the explanations of
     * those that are not linearizable.
     */
    public synchronized List<String> violations() {
        messages.stream().filter(Message::isUncertain).forEach(one -> one.send.refused());
        return keys.values().stream()
                .map(key -> Linearizability.check(new Fifo(), key.history))
                .filter(verdict -> !verdict.linearizable())
                .map(Linearizability.Verdict::explanation)
                .toList();
    }

    /**
     * A FIFO queue. The order of leaving is known, so the search tries no other order of entering.
     */
    private final class Fifo implements Model<Position, Step, Boolean> {
        @Override
        public Position initial() {
            return new Position(0, 0);
        }

        @Override
        public List<Position> step(Position at, Step step, Optional<Boolean> output) {
            int rank = messages.get(step.message).rank;
            if (step.enqueues) {
                return rank == at.entered ? List.of(new Position(rank + 1, at.left)) : List.of();
            }
            return rank == at.left && rank < at.entered
                    ? List.of(new Position(at.entered, rank + 1))
                    : List.of();
        }
    }
}
