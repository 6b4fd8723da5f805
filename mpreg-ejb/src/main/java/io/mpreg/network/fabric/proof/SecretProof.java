package io.mpreg.network.fabric.proof;

import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.List;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** Proof by an HMAC of the transcript, so that the secret itself never travels. */
final class SecretProof implements MembershipProof {
    private static final String ALGORITHM = "HmacSHA256";

    private final List<byte[]> secrets;

    SecretProof(List<byte[]> secrets) {
        this.secrets = List.copyOf(secrets);
    }

    @Override
    public String key() {
        return ProofSettings.SECRET_FILE;
    }

    @Override
    public byte[] prove(byte[] transcript) throws GeneralSecurityException {
        return mac(secrets.get(0), transcript);
    }

    @Override
    public void verify(byte[] transcript, byte[] proof) throws GeneralSecurityException {
        for (byte[] secret : secrets) {
            if (MessageDigest.isEqual(mac(secret, transcript), proof)) {
                return;
            }
        }
        throw new GeneralSecurityException(
                "wrong secret; the file in " + key() + " must have the same content on all nodes");
    }

    private static byte[] mac(byte[] secret, byte[] transcript) throws GeneralSecurityException {
        Mac mac = Mac.getInstance(ALGORITHM);
        mac.init(new SecretKeySpec(secret, ALGORITHM));
        return mac.doFinal(transcript);
    }
}
