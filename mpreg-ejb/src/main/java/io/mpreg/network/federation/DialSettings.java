package io.mpreg.network.federation;

import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/**
 * The credentials with which a gateway dials other clusters.
 *
 * @param login the default login
 * @param logins the login for each configured cluster
 * @param keyStore {@code mpreg.federation.key-store}: the client certificate and its key, as PKCS12
 *     or JKS
 * @param trustStore {@code mpreg.federation.trust-store}: the certificate authorities of {@code
 *     wss} servers. Default: the JVM's.
 * @param storePasswordFile {@code mpreg.federation.store-password-file}: the file with the password
 *     of key store and trust store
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
     * @param user {@code mpreg.federation.user}: the user as which this cluster logs in with a
     *     password. Default: this cluster's name.
     * @param passwordFile {@code mpreg.federation.password-file}: the file with the login password,
     *     read at each connection attempt
     * @param tokenFile {@code mpreg.federation.token-file}: the file with a bearer token instead of
     *     a password, read at each connection attempt
     */
    public record Login(
            String keys, String user, Optional<Path> passwordFile, Optional<Path> tokenFile) {}
}
