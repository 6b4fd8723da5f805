package io.mpreg.history;

import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The record of sends, confirmations, deliveries and acknowledgements, and its check for lost,
 * doubled, reordered and falsely confirmed messages.
 *
 * <p>A <i>receiver</i> is whatever gets its own copy of a message: a consumer group, an addressee
 * of a broadcast, or a durable name. A message carries the number that the audit gave it. A message
 * that was never confirmed may arrive or not.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class DeliveryAudit {
    private static final long NEVER = Long.MAX_VALUE;

    private final List<Message> messages = new ArrayList<>();
    private final Map<String, Integer> newestReceived = new HashMap<>();

    /** The messages of each receiver and ordering key, in the order of their first deliveries. */
    private final Map<Line, List<Message>> lines = new LinkedHashMap<>();

    private final List<Violation> observed = new ArrayList<>();
    private String phase = "";
    private long ticks;
    private long redelivered;
    private long afterAcknowledgement;

    /** A broken promise. */
    public enum Kind {
        /** A confirmed message has not reached a receiver that it was due to. */
        LOST,
        /** A receiver has acknowledged a message twice, or got it under two message ids. */
        DOUBLED,
        /** A message has come after a later one of its ordering key. */
        REORDERED,
        /** A node has confirmed a message that it had to refuse. */
        FALSELY_CONFIRMED;

        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** One broken promise, with the message, its receiver and the phase of its send. */
    public record Violation(Kind kind, String text) {}

    /**
     * The result of a check.
     *
     * @param redelivered the repeated deliveries before a confirmed acknowledgement
     * @param afterAcknowledgement the deliveries after it. They are no violation by themselves,
     *     because a node that wakes from a pause still hands out the deliveries in its buffers
     */
    public record Findings(
            long sent,
            long confirmed,
            long redelivered,
            long afterAcknowledgement,
            List<Violation> violations) {

        public Findings {
            violations = List.copyOf(violations);
        }

        public long count(Kind kind) {
            return violations.stream().filter(one -> one.kind == kind).count();
        }

        /** Returns the counts, and the first violation of each kind. */
        @Override
        public String toString() {
            StringBuilder text = new StringBuilder(confirmed + " of " + sent + " confirmed");
            for (Kind kind : Kind.values()) {
                text.append(", ").append(count(kind)).append(' ').append(kind.label());
            }
            Map<Kind, String> first = new EnumMap<>(Kind.class);
            violations.forEach(one -> first.putIfAbsent(one.kind, one.text));
            return text
                    + first.values().stream().map(one -> "; " + one).collect(Collectors.joining());
        }
    }

    private record Order(String sender, String key) {}

    private record Line(String receiver, String key) {}

    /** A message at one receiver. */
    private static final class Copy {
        boolean due;
        boolean diskLost;
        boolean acknowledged;
        boolean doubled;
        @Nullable String messageId;

        boolean isMissing() {
            return due && !diskLost && messageId == null;
        }
    }

    private static final class Message {
        final int number;
        final String phase;
        final Optional<Order> order;
        final long began;
        final Map<String, Copy> copies = new LinkedHashMap<>();
        long confirmed = NEVER;

        Message(int number, String phase, Optional<Order> order, long began) {
            this.number = number;
            this.phase = phase;
            this.order = order;
            this.began = began;
        }

        boolean isConfirmed() {
            return confirmed != NEVER;
        }

        Copy copy(String receiver) {
            return copies.computeIfAbsent(receiver, name -> new Copy());
        }

        Violation violation(Kind kind, String what) {
            return new Violation(
                    kind,
                    "message " + number + (phase.isEmpty() ? " " : " (" + phase + ") ") + what);
        }
    }

    /** Names the phase of the following sends, such as the current fault. */
    public synchronized void phase(String name) {
        phase = name;
    }

    /** Returns the number that the next message gets. */
    public synchronized int next() {
        return messages.size();
    }

    /**
     * Records a send before it starts, and returns the number that its message must carry. Sends
     * with one dedupe id share a number.
     */
    public synchronized int sending(Collection<String> receivers) {
        return add(receivers, Optional.empty());
    }

    /**
     * Records a send with an ordering key. The messages of one key must form a linearizable FIFO
     * queue, which a message leaves with its first delivery. The confirmed messages of one sender
     * must keep their order even if their sends overlap.
     */
    public synchronized int sending(Collection<String> receivers, String sender, String key) {
        return add(receivers, Optional.of(new Order(sender, key)));
    }

    private int add(Collection<String> receivers, Optional<Order> order) {
        Message message = new Message(messages.size(), phase, order, ++ticks);
        receivers.forEach(receiver -> message.copy(receiver).due = true);
        messages.add(message);
        return message.number;
    }

    public synchronized void confirmed(int number) {
        Message message = messages.get(number);
        message.confirmed = Math.min(message.confirmed, ++ticks);
    }

    /** Records a confirmation that the node had no right to give, with the reason. */
    public synchronized void confirmedFalsely(int number, String reason) {
        confirmed(number);
        observed.add(
                messages.get(number).violation(Kind.FALSELY_CONFIRMED, "was confirmed " + reason));
    }

    /** Records a delivery, before it is acknowledged. */
    public synchronized void delivered(String receiver, int number, String messageId) {
        Message message = messages.get(number);
        Copy copy = message.copy(receiver);
        newestReceived.merge(receiver, number, Math::max);
        if (copy.messageId == null) {
            copy.messageId = messageId;
            message.order.ifPresent(
                    order ->
                            lines.computeIfAbsent(
                                            new Line(receiver, order.key),
                                            line -> new ArrayList<>())
                                    .add(message));
        } else if (!copy.messageId.equals(messageId)) {
            doubled(message, receiver, "came to " + receiver + " as two messages");
        } else if (copy.acknowledged) {
            afterAcknowledgement++;
        } else {
            redelivered++;
        }
    }

    /** Records that an acknowledgement is confirmed. */
    public synchronized void acknowledged(String receiver, int number) {
        Message message = messages.get(number);
        if (message.copy(receiver).acknowledged) {
            doubled(message, receiver, "was acknowledged twice by " + receiver);
        }
        message.copy(receiver).acknowledged = true;
    }

    private void doubled(Message message, String receiver, String what) {
        Copy copy = message.copy(receiver);
        if (!copy.doubled && !copy.diskLost) {
            copy.doubled = true;
            observed.add(message.violation(Kind.DOUBLED, what));
        }
    }

    /** Records that an addressee of broadcasts leaves, so that open sends may miss it. */
    public synchronized void detached(String receiver) {
        for (Message message : messages) {
            if (!message.isConfirmed() && message.copies.containsKey(receiver)) {
                message.copy(receiver).due = false;
            }
        }
    }

    /**
     * Records the loss of a disk, which may have had the only copies and deduplication keys of the
     * messages from a number until now.
     *
     * @param replicated the receivers whose messages have to survive it
     */
    public synchronized void diskLost(int from, Set<String> replicated) {
        for (Message message : messages.subList(from, messages.size())) {
            message.copies.forEach(
                    (receiver, copy) -> copy.diskLost |= !replicated.contains(receiver));
        }
    }

    /** Returns the highest number that a receiver has got, or -1. */
    public synchronized int newestReceived(String receiver) {
        return newestReceived.getOrDefault(receiver, -1);
    }

    /** Returns how many copies of the confirmed messages from a number on have yet to arrive. */
    public synchronized long missing(int from, Predicate<String> receivers) {
        return messages.subList(from, messages.size()).stream()
                .filter(Message::isConfirmed)
                .flatMap(message -> message.copies.entrySet().stream())
                .filter(copy -> copy.getValue().isMissing() && receivers.test(copy.getKey()))
                .count();
    }

    /** Checks the record. A message that is still on its way counts as lost. */
    public synchronized Findings check() {
        List<Violation> violations = new ArrayList<>(observed);
        long confirmed = 0;
        for (Message message : messages) {
            if (message.isConfirmed()) {
                confirmed++;
                message.copies.forEach(
                        (receiver, copy) -> {
                            if (copy.isMissing()) {
                                violations.add(
                                        message.violation(Kind.LOST, "never came to " + receiver));
                            }
                        });
            }
        }
        lines.forEach((line, delivered) -> checkOrder(line, delivered, violations));
        return new Findings(
                messages.size(), confirmed, redelivered, afterAcknowledgement, violations);
    }

    /*
     * The order of leaving is known, so a line is linearizable unless a message leaves after one
     * whose send began when its own was already confirmed.
     */
    private static void checkOrder(Line line, List<Message> delivered, List<Violation> violations) {
        Map<String, Integer> newestOfSender = new HashMap<>();
        long latestBegin = 0;
        for (Message message : delivered) {
            String sender = message.order.orElseThrow().sender;
            if (message.isConfirmed()
                    && (newestOfSender.merge(sender, message.number, Math::max) > message.number
                            || message.confirmed < latestBegin)) {
                violations.add(
                        message.violation(
                                Kind.REORDERED,
                                "came to " + line.receiver + " after a later one of " + line.key));
            }
            latestBegin = Math.max(latestBegin, message.began);
        }
    }
}
