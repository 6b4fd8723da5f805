package io.mpreg.network.fabric.proof;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The files with which a node proves its membership and checks that of others.
 *
 * @param secretFiles files with a shared secret; the first is shown, all are accepted
 * @param keyStore the node's key and certificate
 * @param trustStore the authorities of members and of {@code wss} servers
 * @param passwordFile the password of both stores
 * @param memberNames the common names of members' certificates; if empty, that of this node's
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
