package io.mpreg.network.fabric.proof;

import static io.mpreg.network.fabric.proof.CredentialFiles.read;
import static io.mpreg.network.fabric.proof.CredentialFiles.trust;

import io.mpreg.api.MpregConfigException;
import io.mpreg.wire.text.SecretFile;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;

/**
 * The loaded credentials of a node.
 *
 * @param proofs the proofs that this node shows, and demands of every other
 * @param tls the context for dialling {@code wss}; empty for the JVM's default
 */
public record MemberCredentials(List<MembershipProof> proofs, Optional<SSLContext> tls) {
    private static final int MIN_SECRET = 16;

    /**
     * Reads the files, and checks that this node would accept itself.
     *
     * @throws MpregConfigException naming the key whose file cannot be used
     */
    public static MemberCredentials load(ProofSettings settings) {
        List<MembershipProof> proofs = new ArrayList<>();
        if (!settings.secretFiles().isEmpty()) {
            proofs.add(
                    new SecretProof(
                            settings.secretFiles().stream()
                                    .map(MemberCredentials::secret)
                                    .toList()));
        }
        needs(
                !settings.memberNames().isEmpty(),
                ProofSettings.MEMBER_NAMES,
                settings.keyStore(),
                ProofSettings.KEY_STORE);
        needs(
                settings.keyStore().isPresent(),
                ProofSettings.KEY_STORE,
                settings.trustStore(),
                ProofSettings.TRUST_STORE);
        needs(
                settings.passwordFile().isPresent(),
                ProofSettings.PASSWORD_FILE,
                settings.trustStore(),
                ProofSettings.TRUST_STORE);
        Optional<SSLContext> tls =
                settings.trustStore().map(file -> stores(file, settings, proofs));
        return new MemberCredentials(List.copyOf(proofs), tls);
    }

    /** Returns the context for dialling {@code wss}. */
    public SSLContext context() {
        try {
            return tls.isPresent() ? tls.get() : SSLContext.getDefault();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("the JVM has no default TLS context", e);
        }
    }

    private static void needs(boolean isSet, String key, Optional<Path> other, String otherKey) {
        if (isSet && other.isEmpty()) {
            throw MpregConfigException.of(List.of(key + " needs " + otherKey + " as well"));
        }
    }

    private static byte[] secret(Path file) {
        SecretFile secret = new SecretFile(ProofSettings.SECRET_FILE, file.toString());
        byte[] bytes = secret.bytes();
        if (bytes.length < MIN_SECRET) {
            throw secret.refusal(
                    "the secret needs at least "
                            + MIN_SECRET
                            + " characters; create it with: openssl rand -hex 32");
        }
        return bytes;
    }

    /* Opens the stores, and adds the proof by certificate if there is a key. */
    private static SSLContext stores(
            Path trustStore, ProofSettings settings, List<MembershipProof> proofs) {
        char[] password =
                settings.passwordFile()
                        .map(path -> new SecretFile(ProofSettings.PASSWORD_FILE, path.toString()))
                        .map(SecretFile::text)
                        .orElse("")
                        .toCharArray();
        TrustManagerFactory trust =
                read(ProofSettings.TRUST_STORE, trustStore, () -> trust(trustStore, password));
        if (settings.keyStore().isEmpty()) {
            return CredentialFiles.context(Optional.empty(), Optional.of(trust));
        }
        Path file = settings.keyStore().get();
        Callable<KeyManagerFactory> opening =
                () -> {
                    KeyStore store = KeyStore.getInstance(file.toFile(), password);
                    proofs.add(certificate(store, password, trust, settings.memberNames()));
                    return CredentialFiles.keys(store, password);
                };
        KeyManagerFactory keys = read(ProofSettings.KEY_STORE, file, opening);
        return CredentialFiles.context(Optional.of(keys), Optional.of(trust));
    }

    private static MembershipProof certificate(
            KeyStore store, char[] password, TrustManagerFactory trust, Set<String> names)
            throws GeneralSecurityException {
        for (String alias : Collections.list(store.aliases())) {
            if (store.getKey(alias, password) instanceof PrivateKey key) {
                MembershipProof proof =
                        new CertificateProof(
                                key,
                                store.getCertificateChain(alias),
                                (X509TrustManager) trust.getTrustManagers()[0],
                                names);
                proof.verify(new byte[1], proof.prove(new byte[1]));
                return proof;
            }
        }
        throw new CertificateException("it has no private key");
    }
}
