package io.mpreg.network.fabric.proof;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The files with which a node proves its membership and checks that of others.
 *
 * @param secretFiles {@code mpreg.cluster.secret-file}: the file with the shared secret. With
 *     several files, the node uses the first and accepts all.
 * @param keyStore {@code mpreg.cluster.key-store}: the key and certificate that prove membership,
 *     as PKCS12 or JKS
 * @param trustStore {@code mpreg.cluster.trust-store}: the certificate authorities of members and
 *     {@code wss} servers. Default: the JVM's, for {@code wss}.
 * @param passwordFile {@code mpreg.cluster.store-password-file}: the file with the password of key
 *     store and trust store
 * @param memberNames {@code mpreg.cluster.member-names}: the common names of members' certificates.
 *     Default: this node's.
 */
public record ProofSettings(
        List<Path> secretFiles,
        Optional<Path> keyStore,
        Optional<Path> trustStore,
        Optional<Path> passwordFile,
        Set<String> memberNames) {
    public static final String SECRET_FILE = "mpreg.cluster.secret-file";
    public static final String KEY_STORE = "mpreg.cluster.key-store";
    public static final String TRUST_STORE = "mpreg.cluster.trust-store";
    public static final String PASSWORD_FILE = "mpreg.cluster.store-password-file";
    public static final String MEMBER_NAMES = "mpreg.cluster.member-names";

    public ProofSettings {
        secretFiles = List.copyOf(secretFiles);
        memberNames = Set.copyOf(memberNames);
    }

    public static ProofSettings defaults() {
        return new ProofSettings(
                List.of(), Optional.empty(), Optional.empty(), Optional.empty(), Set.of());
    }

    /** Returns whether members have to prove themselves. */
    public boolean demandsProof() {
        return !secretFiles.isEmpty() || keyStore.isPresent();
    }
}
