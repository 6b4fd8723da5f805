package io.mpreg.engine.federation.protocol;

import io.mpreg.api.Guarantee;
import io.mpreg.api.Headers;
import io.mpreg.api.Payload;
import io.mpreg.api.Priority;
import io.mpreg.api.Ulid;
import io.mpreg.api.federation.FederationKind;
import io.mpreg.wire.bin.Arguments;
import io.mpreg.wire.bin.BinaryException;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/**
 * The one message that all four systems send to other clusters.
 *
 * @param name the topic, function, queue or region, as the target calls it
 * @param lifeMs the time to live; 0 for no limit
 * @param passed the clusters that it had passed before a rule of the sender forwarded it
 * @param covered the clusters for which rules have decided already, so that nobody forwards it
 *     there
 * @param options the further fields of the operation
 */
@SuppressWarnings("ArrayRecordComponent") // never modified or compared
public record FederationMessage(
        Ulid id,
        Operation operation,
        String name,
        Guarantee guarantee,
        Priority priority,
        long lifeMs,
        List<String> passed,
        List<String> covered,
        Headers headers,
        Payload payload,
        byte[] options) {

    /** The requests to the target's systems. Their order is part of the protocol. */
    public enum Operation {
        PUBLISH(FederationKind.PUBSUB),
        CALL(FederationKind.RPC),
        SEND(FederationKind.QUEUE),
        SEND_VIA(FederationKind.QUEUE),
        CHANGE(FederationKind.CACHE);

        private final FederationKind kind;

        Operation(FederationKind kind) {
            this.kind = kind;
        }

        public FederationKind kind() {
            return kind;
        }
    }

    private static final int MAX_NAME_LENGTH = 2_048;

    /** Returns the id of its timeline. */
    public Object correlation() {
        String given = headers.values().get(Headers.CORRELATION_ID);
        return given == null || given.length() > MAX_NAME_LENGTH ? id : given;
    }

    /** Returns the key for deduplication. One id may be sent to several names. */
    public Ulid key() {
        return new Ulid(
                id.high() ^ name.hashCode(),
                id.low() ^ ((long) operation.name().hashCode() << Integer.SIZE));
    }

    /** Returns a copy with another id and payload. */
    FederationMessage with(Ulid otherId, Payload otherPayload) {
        return new FederationMessage(
                otherId,
                operation,
                name,
                guarantee,
                priority,
                lifeMs,
                passed,
                covered,
                headers,
                otherPayload,
                options);
    }

    /** Returns whether another message differs at most in id and payload. */
    public boolean isLike(FederationMessage other) {
        return operation == other.operation
                && name.equals(other.name)
                && guarantee == other.guarantee
                && priority == other.priority
                && lifeMs == other.lifeMs
                && passed.equals(other.passed)
                && covered.equals(other.covered)
                && Objects.equals(headers, other.headers)
                && Arrays.equals(options, other.options);
    }

    public byte[] toBytes() {
        return BinaryWriter.record(
                out -> {
                    FederationCodec.constant(out.ulid(id), operation);
                    FederationCodec.constant(out.text(name), guarantee);
                    FederationCodec.constant(out, priority);
                    out.number(lifeMs).texts(passed);
                    out.texts(covered);
                    Arguments.value(out.headers(headers), payload);
                    out.sized(options);
                });
    }

    public static FederationMessage of(byte[] bytes) {
        BinaryReader in = BinaryReader.record(bytes);
        return new FederationMessage(
                in.ulid(),
                FederationCodec.constant(in, Operation.values()),
                name(in),
                FederationCodec.constant(in, Guarantee.values()),
                FederationCodec.constant(in, Priority.values()),
                in.number(),
                in.list(FederationCodec::id),
                in.list(FederationCodec::id),
                in.headers(),
                Arguments.value(in),
                in.sized());
    }

    private static String name(BinaryReader in) {
        String name = in.text();
        if (name.length() > MAX_NAME_LENGTH) {
            throw new BinaryException("a name has " + name.length() + " characters");
        }
        return name;
    }
}
