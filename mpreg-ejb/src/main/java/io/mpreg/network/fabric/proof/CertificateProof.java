package io.mpreg.network.fabric.proof;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.Key;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;
import javax.net.ssl.X509TrustManager;

/**
 * Proof by a client certificate and a signature of the transcript. Unlike the client authentication
 * of TLS, it passes a proxy that terminates TLS.
 *
 * <p>The authority alone makes no member, because it may sign for users too: the common name must
 * be that of a member.
 */
final class CertificateProof implements MembershipProof {
    private final PrivateKey privateKey;
    private final byte[] chain;
    private final X509TrustManager trust;
    private final Set<String> names;

    CertificateProof(
            PrivateKey privateKey, Certificate[] chain, X509TrustManager trust, Set<String> names)
            throws GeneralSecurityException {
        this.privateKey = privateKey;
        this.chain =
                CertificateFactory.getInstance("X.509")
                        .generateCertPath(List.of(chain))
                        .getEncoded();
        this.trust = trust;
        this.names = names.isEmpty() ? Set.of(name((X509Certificate) chain[0])) : names;
    }

    @Override
    public String key() {
        return ProofSettings.KEY_STORE;
    }

    @Override
    public byte[] prove(byte[] transcript) throws GeneralSecurityException {
        Signature signer = signature(privateKey);
        signer.initSign(privateKey);
        signer.update(transcript);
        byte[] signed = signer.sign();
        return ByteBuffer.allocate(Integer.BYTES + chain.length + signed.length)
                .putInt(chain.length)
                .put(chain)
                .put(signed)
                .array();
    }

    @Override
    public void verify(byte[] transcript, byte[] proof) throws GeneralSecurityException {
        int length = proof.length < Integer.BYTES ? 0 : ByteBuffer.wrap(proof).getInt();
        if (length <= 0 || length > proof.length - Integer.BYTES) {
            throw new CertificateException("the certificate is missing");
        }
        X509Certificate shown = trusted(new ByteArrayInputStream(proof, Integer.BYTES, length));
        Signature verifier = signature(shown.getPublicKey());
        verifier.initVerify(shown);
        verifier.update(transcript);
        if (!verifier.verify(Arrays.copyOfRange(proof, Integer.BYTES + length, proof.length))) {
            throw new CertificateException("the signature does not fit the certificate");
        }
        if (!names.contains(name(shown))) {
            throw new CertificateException(
                    "the certificate of '"
                            + name(shown)
                            + "' is not that of a member; see "
                            + ProofSettings.MEMBER_NAMES);
        }
    }

    private X509Certificate trusted(InputStream encoded) throws CertificateException {
        X509Certificate[] shown =
                CertificateFactory.getInstance("X.509")
                        .generateCertPath(encoded)
                        .getCertificates()
                        .toArray(X509Certificate[]::new);
        if (shown.length == 0) {
            throw new CertificateException("the certificate is missing");
        }
        try {
            // The trust manager skips this check for a certificate that is itself in the store.
            shown[0].checkValidity();
            trust.checkClientTrusted(shown, shown[0].getPublicKey().getAlgorithm());
        } catch (CertificateException e) {
            throw new CertificateException(
                    "the certificate of '"
                            + name(shown[0])
                            + "' is not valid for "
                            + ProofSettings.TRUST_STORE
                            + ": "
                            + e.getMessage(),
                    e);
        }
        return shown[0];
    }

    private static Signature signature(Key key) throws GeneralSecurityException {
        return Signature.getInstance(
                switch (key.getAlgorithm()) {
                    case "RSA" -> "SHA256withRSA";
                    case "EC" -> "SHA256withECDSA";
                    case "EdDSA", "Ed25519", "Ed448" -> "EdDSA";
                    default ->
                            throw new CertificateException(
                                    "the key must be RSA, EC or EdDSA, not " + key.getAlgorithm());
                });
    }

    /* Returns the most specific common name. */
    private static String name(X509Certificate certificate) throws CertificateException {
        try {
            return new LdapName(certificate.getSubjectX500Principal().getName())
                    .getRdns().stream()
                            .filter(part -> part.getType().equalsIgnoreCase("CN"))
                            .map(part -> part.getValue().toString())
                            .reduce((general, specific) -> specific)
                            .orElseThrow(
                                    () ->
                                            new CertificateException(
                                                    "the certificate has no common name"));
        } catch (InvalidNameException e) {
            throw new CertificateException("the subject of the certificate is malformed", e);
        }
    }
}
