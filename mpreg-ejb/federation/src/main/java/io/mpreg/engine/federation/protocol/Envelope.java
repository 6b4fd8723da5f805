package io.mpreg.engine.federation.protocol;

import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import io.mpreg.wire.bin.BinaryException;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A message or a signal on its way from one cluster to another.
 *
 * @param route all clusters from the source to the target; only these two until a gateway has
 *     routed it
 * @param reference its place in an exchange, which an answer repeats
 * @param ageMs the time that the message has waited in a link queue
 * @param shared whether the same body travels in other envelopes too
 * @param encoded the {@link #body}; null for a {@link #sibling}, which rarely needs one
 * @param content the decoded body; null for a signal
 * @param size the length of the body, which is an estimate for a sibling
 */
@SuppressWarnings("ArrayRecordComponent") // never modified or compared
public record Envelope(
        Type type,
        List<String> route,
        Reference reference,
        long ageMs,
        boolean shared,
        byte @Nullable [] encoded,
        @Nullable FederationMessage content,
        int size) {

    private static final int OVERHEAD_BYTES = 256;

    /** The weight beyond which a block would save too little to be worth keeping a model. */
    private static final int MAX_BLOCK_WEIGHT = 8 << 10;

    /** The types of envelopes. Their order is part of the protocol. */
    public enum Type {
        /** A message that may be lost. */
        MESSAGE,
        /** A message from a link queue. */
        STORED,
        CALL,
        CANCEL,
        /** The question whether a call still runs. */
        PROBE,
        /** The names that the source's rules would send to the target. */
        QUESTION,
        /** The request for a timeline. */
        TIMELINE,
        /** The confirmation that all nodes of the source know a summary. */
        ADOPTED,
        SUMMARY,
        /**
         * The confirmation of an epoch up to a sequence number, with a count if messages are held.
         */
        ACK,
        /** The error that ends an epoch. */
        NACK,
        RESULT,
        PROGRESS,
        /** The error of a call that has not run. */
        REFUSAL,
        /** The answer to the probe of an unknown call. */
        LOST,
        /** The events of a timeline; empty if they are refused. */
        EVENTS;

        public boolean hasMessage() {
            return this == MESSAGE || this == STORED || this == CALL;
        }

        /** Returns whether it goes back to the node of its reference. */
        public boolean isAnswer() {
            return compareTo(SUMMARY) >= 0;
        }

        /** Returns whether calls and signals may overtake it. */
        public boolean isBulk() {
            return this == MESSAGE || this == STORED;
        }
    }

    /**
     * A place in an exchange.
     *
     * @param node the node that began the exchange
     * @param number the number of its epoch or call
     * @param sequence the position in the epoch
     */
    public record Reference(String node, long number, long sequence) {
        public static final Reference NONE = new Reference("", 0, 0);
    }

    /** Creates an envelope with its own body. */
    public Envelope(
            Type type,
            List<String> route,
            Reference reference,
            long ageMs,
            boolean shared,
            byte[] body,
            @Nullable FederationMessage content) {
        this(type, route, reference, ageMs, shared, body, content, body.length);
    }

    /** Creates a signal that is not routed yet. */
    public static Envelope signal(
            Type type, String source, String target, Reference reference, byte[] body) {
        return new Envelope(type, List.of(source, target), reference, 0, false, body, null);
    }

    public FederationMessage message() {
        return Objects.requireNonNull(content);
    }

    /** Returns the body, which a sibling encodes at each call. */
    public byte[] body() {
        return encoded == null ? message().toBytes() : encoded;
    }

    public boolean isSibling() {
        return encoded == null;
    }

    /**
     * Returns whether it is a small, unguaranteed publication that takes one path to one target.
     */
    public boolean suitsBlock() {
        return type == Type.MESSAGE && !shared && weight() <= MAX_BLOCK_WEIGHT;
    }

    /** Returns an envelope that differs from this one, its model, only in id and payload. */
    public Envelope sibling(Ulid id, Payload payload) {
        return new Envelope(
                type,
                route,
                reference,
                ageMs,
                shared,
                null,
                message().with(id, payload),
                size - sizeOf(message().payload()) + sizeOf(payload));
    }

    private static int sizeOf(Payload payload) {
        return payload.size() + (payload.isJson() ? 0 : payload.contentType().length());
    }

    /** Returns whether it could be a {@link #sibling} of another envelope that suits a block. */
    public boolean isLike(Envelope model) {
        return suitsBlock()
                && ageMs == model.ageMs
                && route.equals(model.route)
                && reference.equals(model.reference)
                && message().isLike(model.message());
    }

    public String source() {
        return route.get(0);
    }

    public String target() {
        return route.get(route.size() - 1);
    }

    /** Returns all clusters from the message's origin to the target. */
    public List<String> path() {
        return content == null || content.passed().isEmpty()
                ? route
                : Stream.concat(content.passed().stream(), route.stream()).toList();
    }

    /** Returns the rest of the message's time to live, if it has one. */
    public Optional<Duration> life() {
        return message().lifeMs() == 0
                ? Optional.empty()
                : Optional.of(Duration.ofMillis(Math.max(1, message().lifeMs() - ageMs)));
    }

    /** Returns its approximate heap size. */
    public long weight() {
        return OVERHEAD_BYTES + (content == null ? 1L : 2L) * size;
    }

    /** Returns a copy that takes a path from the source's neighbour to the target. */
    public Envelope along(List<String> path, boolean redundant) {
        if (!redundant && path.size() == 1 && route.size() == 2) {
            // The direct link is its route already.
            return this;
        }
        List<String> all = new ArrayList<>(path.size() + 1);
        all.add(source());
        all.addAll(path);
        return redundant
                ? new Envelope(type, all, reference, ageMs, true, body(), content)
                : new Envelope(type, all, reference, ageMs, shared, encoded, content, size);
    }

    /** Returns a copy with another position in its exchange. */
    public Envelope at(long sequence) {
        return new Envelope(
                type,
                route,
                new Reference(reference.node, reference.number, sequence),
                ageMs,
                shared,
                body(),
                content);
    }

    /** Returns an answer that takes the same way back. */
    public Envelope answer(Type answer, byte[] bytes) {
        List<String> back = new ArrayList<>(route);
        Collections.reverse(back);
        return new Envelope(answer, back, reference, 0, false, bytes, null);
    }

    /** Returns the answer that reports an error; empty if the sender expects none. */
    public Optional<Envelope> refusal(MpregException error) {
        return type == Type.STORED || type == Type.CALL
                ? Optional.of(
                        answer(
                                type == Type.CALL ? Type.REFUSAL : Type.NACK,
                                BinaryWriter.record(out -> FederationCodec.error(out, error))))
                : Optional.empty();
    }

    /** Writes all fields but the body. */
    public BinaryWriter writeHead(BinaryWriter out) {
        FederationCodec.constant(out, type);
        out.texts(route);
        return out.text(reference.node)
                .number(reference.number)
                .number(reference.sequence)
                .number(ageMs)
                .flag(shared);
    }

    /**
     * Reads an envelope.
     *
     * @param bodies supplies the body, once the other fields are read
     */
    public static Envelope read(BinaryReader in, Supplier<byte[]> bodies) {
        Type type = FederationCodec.constant(in, Type.values());
        List<String> route = in.list(FederationCodec::id);
        Reference reference = new Reference(in.text(), in.number(), in.number());
        if (route.size() < 2
                || !(reference.node.isEmpty() || FederationCodec.isId(reference.node))) {
            throw new BinaryException("an envelope lacks its source, target or node");
        }
        long age = in.number();
        boolean shared = in.flag();
        byte[] body = bodies.get();
        FederationMessage content = type.hasMessage() ? FederationMessage.of(body) : null;
        if (content != null
                && ((type == Type.CALL) != (content.operation() == FederationMessage.Operation.CALL)
                        || (type == Type.MESSAGE
                                && (content.operation() != FederationMessage.Operation.PUBLISH
                                        || content.guarantee() != Guarantee.FIRE_AND_FORGET)))) {
            throw new BinaryException(
                    "an envelope of type " + type + " cannot hold this " + content.operation());
        }
        return new Envelope(type, route, reference, age, shared && content != null, body, content);
    }
}
