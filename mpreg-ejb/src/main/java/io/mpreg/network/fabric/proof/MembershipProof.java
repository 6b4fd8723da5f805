package io.mpreg.network.fabric.proof;

import java.security.GeneralSecurityException;

/** A way to show that a node belongs to the cluster, bound to the transcript of one handshake. */
public interface MembershipProof {
    /**
     * Returns the configuration key that selects this proof. It identifies the proof in the
     * handshake.
     */
    String key();

    /** Returns this node's proof for a transcript. */
    byte[] prove(byte[] transcript) throws GeneralSecurityException;

    /**
     * Checks the proof of another node.
     *
     * @throws GeneralSecurityException with the reason, if the node is no member
     */
    void verify(byte[] transcript, byte[] proof) throws GeneralSecurityException;
}
