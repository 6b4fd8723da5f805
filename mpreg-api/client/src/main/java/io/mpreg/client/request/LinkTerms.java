package io.mpreg.client.request;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.wire.Fields;
import io.mpreg.wire.bin.Feature;
import io.mpreg.wire.bin.PartCodec;
import java.util.Map;
import java.util.Set;

/**
 * The features and limits negotiated for a link.
 *
 * @param features the optional binary features that the node supports
 * @param packFrom the size in bytes from which messages are compressed; 0 for never
 * @param maxBytes the size limit of a message in bytes, over all its parts
 * @param maxRequests the node's limit of unanswered requests
 */
public record LinkTerms(Set<String> features, int packFrom, long maxBytes, long maxRequests) {

    /** The terms before the reply to {@code hello}. */
    public static final LinkTerms NONE = new LinkTerms(Set.of(), 0, Long.MAX_VALUE, Long.MAX_VALUE);

    /** The envelope that a node allows around a payload sent in parts. */
    private static final int ENVELOPE_BYTES = 64 << 10;

    public static LinkTerms of(Fields hello, int packFrom) {
        Set<String> features = Set.copyOf(hello.texts("features"));
        Fields limits = hello.object("limits");
        long frame = limits.has("frameBytes") ? limits.whole("frameBytes") : Integer.MAX_VALUE;
        long payload = limits.whole("payloadBytes");
        return new LinkTerms(
                features,
                features.contains(Feature.PACKING) ? packFrom : 0,
                features.contains(Feature.PARTS)
                        ? Math.max(frame, payload + ENVELOPE_BYTES)
                        : frame,
                limits.has("openRequests") ? limits.whole("openRequests") : Long.MAX_VALUE);
    }

    boolean packs(int bytes) {
        return packFrom > 0 && bytes >= packFrom;
    }

    boolean divides() {
        return features.contains(Feature.PARTS);
    }

    /** Returns whether a message may refer to the previous message in its frame. */
    boolean refers() {
        return packFrom == 0 && features.contains(Feature.REFERENCES);
    }

    /** Returns the largest size that is neither split nor refused. */
    long maxUnsplitBytes() {
        return Math.min(PartCodec.SPLIT_THRESHOLD, maxBytes);
    }

    /**
     * Checks the size of a message before it is sent. The node would refuse an oversized message
     * only after the transfer, or close the connection.
     *
     * @throws MpregException {@link ErrorCode#PAYLOAD_TOO_LARGE}
     */
    void checkSize(String op, int bytes) {
        if (bytes > maxBytes) {
            throw MpregException.of(
                    ErrorCode.PAYLOAD_TOO_LARGE,
                    "the message '"
                            + op
                            + "' has "
                            + bytes
                            + " bytes, the node takes at most "
                            + maxBytes
                            + " (mpreg.transport.max-payload, mpreg.transport.max-frame)",
                    Map.of("limit", maxBytes, "bytes", bytes));
        }
    }
}
