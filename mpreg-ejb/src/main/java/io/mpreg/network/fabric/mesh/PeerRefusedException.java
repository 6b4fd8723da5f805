package io.mpreg.network.fabric.mesh;

import java.io.DataInput;
import java.io.IOException;
import java.util.regex.Pattern;

/** The refusal of a handshake, by either side. Both sides log its text. */
final class PeerRefusedException extends IOException {
    private static final long serialVersionUID = 1L;
    private static final int MAX_TEXT = 1_000;

    private static final String OLDER_RELEASE =
            "one of the two nodes runs an earlier release of MPREG, and they cannot share a cluster; stop all nodes of that release, upgrade them, and start them again with their data folders";

    /** The refusal by such a release, whose advice to upgrade one release at a time is no help. */
    private static final Pattern BY_OLDER_RELEASE =
            Pattern.compile("the fabric versions [12] to [12] and ");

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

    static PeerRefusedException olderRelease() {
        return new PeerRefusedException(OLDER_RELEASE);
    }

    boolean isOfOlderRelease() {
        return reason().equals(OLDER_RELEASE);
    }

    /** Returns whether a node stays out because another one has its id. */
    boolean keepsOut(PeerIdentity node) {
        return mayPass && reason().endsWith(", " + node.url() + " stays out");
    }

    /** Returns whether a restart explains the refusal until the failure timeout has passed. */
    boolean mayPass() {
        return mayPass;
    }

    String reason() {
        return String.valueOf(getMessage());
    }

    byte[] toFrame() {
        return MeshCodec.of(
                MeshCodec.REFUSAL,
                out -> {
                    out.writeUTF(reason());
                    out.writeBoolean(mayPass);
                });
    }

    static PeerRefusedException read(byte[] frame) throws IOException {
        DataInput in = MeshCodec.open(MeshCodec.REFUSAL, frame);
        String reason = in.readUTF();
        return BY_OLDER_RELEASE.matcher(reason).lookingAt()
                ? olderRelease()
                : new PeerRefusedException(reason, in.readBoolean());
    }
}
