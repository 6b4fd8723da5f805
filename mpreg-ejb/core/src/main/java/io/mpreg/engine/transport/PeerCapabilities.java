package io.mpreg.engine.transport;

/**
 * The optional encodings that a peer can decode.
 *
 * @param parts whether the peer reassembles long messages
 * @param refers whether messages may refer to their predecessor
 * @param packFrom minimum size of messages to compress
 */
public record PeerCapabilities(boolean parts, boolean refers, int packFrom) {

    /** The capabilities of a peer that has announced none. */
    public static final PeerCapabilities NONE =
            new PeerCapabilities(false, false, Integer.MAX_VALUE);

    boolean packs() {
        return packFrom != Integer.MAX_VALUE;
    }
}
