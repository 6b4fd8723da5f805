package io.mpreg.network.fabric.mesh;

import io.mpreg.engine.cluster.spi.Greetings;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.cluster.spi.ReleaseCheck;
import io.mpreg.engine.time.Clock;
import io.mpreg.network.fabric.proof.MembershipProof;
import io.mpreg.network.fabric.seed.Seed;
import java.io.DataInput;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.ProtocolException;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One side of the handshake. Both sides send a challenge, then an identity with its proofs; the
 * dialler goes first, so a stranger learns nothing about the node it calls.
 *
 * <p>A proof covers the prover's role, both challenges and the identity. It can therefore be
 * neither replayed nor reflected, and depends on no clock.
 */
final class MeshHandshake {
    /** The version of the frames, which includes the layout of JGroups' headers. */
    static final int VERSION = 3;

    /** The oldest version that this node can still speak. */
    static final int OLDEST = 3;

    private static final int NONCE_BYTES = 32;
    private static final SecureRandom RANDOM = new SecureRandom();

    private final PeerIdentity self;
    private final List<MembershipProof> proofs;
    private final Clock clock;
    private final Greetings greetings;
    private final PeerReleases releases;
    private final boolean dials;
    private final byte[] ownChallenge;
    private byte @Nullable [] otherChallenge;
    private Optional<ReleaseCheck.Claim> otherRelease = Optional.empty();
    private byte[] otherTurn = {};

    /** The end of the acceptor's identity. */
    private byte[] greeting = {};

    /**
     * A proven identity.
     *
     * @param dialled the URL that the peer has dialled; empty if it only wants an introduction, or
     *     has not dialled
     */
    record Proven(PeerIdentity peer, String dialled) {}

    MeshHandshake(
            PeerIdentity self,
            List<MembershipProof> proofs,
            Clock clock,
            Greetings greetings,
            PeerReleases releases,
            boolean dials) {
        this.greetings = greetings;
        this.releases = releases;
        this.self = self;
        this.proofs = proofs;
        this.clock = clock;
        this.dials = dials;
        byte[] nonce = new byte[NONCE_BYTES];
        RANDOM.nextBytes(nonce);
        ownChallenge =
                MeshCodec.of(
                        MeshCodec.CHALLENGE,
                        out -> {
                            out.writeShort(VERSION);
                            out.writeShort(OLDEST);
                            out.write(nonce);
                            releases.write(out);
                        });
    }

    byte[] challenge() {
        return ownChallenge.clone();
    }

    boolean isChallenged() {
        return otherChallenge != null;
    }

    void readChallenge(byte[] frame) throws IOException {
        DataInputStream in = MeshCodec.open(MeshCodec.CHALLENGE, frame);
        int version = in.readUnsignedShort();
        int oldest = in.readUnsignedShort();
        if (version < OLDEST) {
            throw PeerRefusedException.olderRelease();
        }
        if (oldest > VERSION) {
            throw new PeerRefusedException(
                    "the fabric versions "
                            + OLDEST
                            + " to "
                            + VERSION
                            + " and "
                            + oldest
                            + " to "
                            + version
                            + " have none in common; upgrade one release at a time");
        }
        in.readFully(new byte[NONCE_BYTES]);
        otherRelease = PeerReleases.read(in);
        if (in.available() > 0) {
            otherTurn = MeshCodec.readBlock(in);
        }
        otherChallenge = frame;
    }

    byte[] identity(String dialled) {
        byte[] claim =
                MeshCodec.of(
                        MeshCodec.IDENTITY,
                        out -> {
                            out.writeUTF(self.cluster());
                            out.writeUTF(self.member().node());
                            out.writeLong(self.member().incarnation());
                            out.writeUTF(self.url().toString());
                            out.writeLong(clock.nanos() - self.started());
                            out.writeUTF(dialled);
                            out.write(greeting);
                        });
        return MeshCodec.of(
                MeshCodec.IDENTITY,
                out -> {
                    MeshCodec.writeBlock(out, claim);
                    out.writeByte(proofs.size());
                    for (MembershipProof proof : proofs) {
                        out.writeUTF(proof.key());
                        try {
                            MeshCodec.writeBlock(out, proof.prove(transcript(dials, claim)));
                        } catch (GeneralSecurityException e) {
                            throw new IOException(proof.key() + " cannot be used", e);
                        }
                    }
                });
    }

    Proven readIdentity(byte[] frame) throws IOException {
        long now = clock.nanos();
        DataInput outer = MeshCodec.open(MeshCodec.IDENTITY, frame);
        byte[] claim = MeshCodec.readBlock(outer);
        verify(transcript(!dials, claim), outer);
        DataInputStream in = MeshCodec.open(MeshCodec.IDENTITY, claim);
        PeerIdentity peer =
                new PeerIdentity(
                        in.readUTF(),
                        new Member(in.readUTF(), in.readLong()),
                        Seed.parse(in.readUTF()),
                        now - in.readLong());
        if (!peer.member().node().matches("[\\w-]{1,64}")) {
            throw new ProtocolException("the node id is not valid");
        }
        if (!peer.cluster().equals(self.cluster())) {
            throw new PeerRefusedException(
                    "node "
                            + peer.member().node()
                            + " belongs to cluster '"
                            + peer.cluster()
                            + "' and node "
                            + self.member().node()
                            + " to '"
                            + self.cluster()
                            + "'; check mpreg.node.cluster and the seeds");
        }
        Proven proven = new Proven(peer, in.readUTF());
        checkRelease(peer.member());
        if (!dials) {
            greeting = greetings.greet(peer.member());
        } else if (in.available() > 0) {
            greetings.greeted(peer.member(), in.readAllBytes());
        }
        return proven;
    }

    private void checkRelease(Member peer) throws PeerRefusedException {
        otherRelease.ifPresent(claim -> releases.told(peer, claim, otherTurn));
        Optional<PeerRefusedException> refusal = releases.refusal(peer);
        if (refusal.isPresent()) {
            throw refusal.get();
        }
    }

    private void verify(byte[] transcript, DataInput in) throws IOException {
        Map<String, byte[]> shown = new HashMap<>();
        for (int left = in.readUnsignedByte(); left > 0; left--) {
            shown.put(in.readUTF(), MeshCodec.readBlock(in));
        }
        for (MembershipProof proof : proofs) {
            byte[] bytes = shown.get(proof.key());
            if (bytes == null) {
                throw new PeerRefusedException(
                        "no proof of membership: only one of the two nodes has " + proof.key());
            }
            try {
                proof.verify(transcript, bytes);
            } catch (GeneralSecurityException e) {
                throw new PeerRefusedException(String.valueOf(e.getMessage()));
            }
        }
    }

    private byte[] transcript(boolean ofDialler, byte[] claim) {
        byte[] other = Objects.requireNonNull(otherChallenge);
        return MeshCodec.of(
                MeshCodec.IDENTITY,
                out -> {
                    out.writeUTF(ofDialler ? "mpreg fabric dialler" : "mpreg fabric acceptor");
                    MeshCodec.writeBlock(out, dials ? ownChallenge : other);
                    MeshCodec.writeBlock(out, dials ? other : ownChallenge);
                    out.write(claim);
                });
    }
}
