package io.mpreg.ejb.cluster.mesh;

import java.io.DataInput;
import java.io.IOException;

/** The refusal of a handshake, by either side. Both sides log its text. */
final class PeerRefusedException extends IOException {
    private static final long serialVersionUID = 1L;
    private static final int MAX_TEXT = 1_000;

    private final boolean mayPass;

    PeerRefusedException(String reason) {
        this(reason, false);
    }

    private PeerRefusedException(String reason, boolean mayPass) {
        super(reason.substring(0, Math.min(MAX_TEXT, reason.length())));
        this.mayPass = mayPass;
    }

    static PeerRefusedException duplicate(PeerIdentity holder, PeerIdentity other) {
        return new PeerRefusedException(
                "two nodes have the id '"
                        + holder.member().node()
                        + "'; give each its own mpreg.node.id. "
                        + holder.url()
                        + " has run longer, "
                        + other.url()
                        + " stays out",
                true);
    }

    /** Returns whether a restart explains the refusal until the failure timeout has passed. */
    boolean mayPass() {
        return mayPass;
    }

    String reason() {
        return String.valueOf(getMessage());
    }

    byte[] toFrame() {
        return MeshFrames.of(
                MeshFrames.REFUSAL,
                out -> {
                    out.writeUTF(reason());
                    out.writeBoolean(mayPass);
                });
    }

    static PeerRefusedException read(byte[] frame) throws IOException {
        DataInput in = MeshFrames.open(MeshFrames.REFUSAL, frame);
        return new PeerRefusedException(in.readUTF(), in.readBoolean());
    }
}
