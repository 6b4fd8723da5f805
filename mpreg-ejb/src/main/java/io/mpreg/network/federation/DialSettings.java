package io.mpreg.network.federation;

import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/**
 * The credentials with which a gateway dials other clusters.
 *
 * @param login the default login
 * @param logins the login for each configured cluster
 * @param keyStore the key and certificate that the gateway shows to {@code wss} servers
 * @param trustStore the authorities of {@code wss} servers; empty for those of the JVM
 * @param storePasswordFile the password of both stores
 */
public record DialSettings(
        Login login,
        Map<String, Login> logins,
        Optional<Path> keyStore,
        Optional<Path> trustStore,
        Optional<Path> storePasswordFile) {

    public static final String KEY_STORE = "mpreg.federation.key-store";
    public static final String TRUST_STORE = "mpreg.federation.trust-store";
    public static final String STORE_PASSWORD_FILE = "mpreg.federation.store-password-file";

    public DialSettings {
        logins = Map.copyOf(logins);
    }

    /**
     * A password, a token or neither.
     *
     * @param keys the prefix of the files' configuration keys, for messages
     * @param user the user to whom the password belongs
     * @param passwordFile the file with the password
     * @param tokenFile the file with a bearer token
     */
    public record Login(
            String keys, String user, Optional<Path> passwordFile, Optional<Path> tokenFile) {}
}
