package io.mpreg.api.cdi.config;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.wire.text.SecretFile;
import java.io.File;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.KeyStoreException;
import java.security.UnrecoverableKeyException;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;

/** Builds the TLS context of a client from its configured trust store and key store. */
final class KeyStores {

    /**
     * The trusted server certificates, as PKCS12 or JKS. A store without a readable certificate is
     * refused. Default: the JVM's.
     */
    static final String TRUST_STORE = "mpreg.client.trust-store";

    /** The file with the trust store's password, needed only for encrypted certificates. */
    static final String TRUST_STORE_PASSWORD = "mpreg.client.trust-store-password-file";

    /** The client's own certificate and key. */
    static final String KEY_STORE = "mpreg.client.key-store";

    /** The file with the key store's password. */
    static final String KEY_STORE_PASSWORD = "mpreg.client.key-store-password-file";

    private final Function<String, Optional<String>> source;

    KeyStores(Function<String, Optional<String>> source) {
        this.source = source;
    }

    /**
     * Returns the TLS context; empty if no store is configured and the JVM's default applies.
     *
     * @throws MpregException {@link ErrorCode#BAD_CONFIGURATION} if a store cannot be read, or has
     *     no certificate or private key
     */
    Optional<SSLContext> context() {
        Optional<String> trusted = source.apply(TRUST_STORE);
        Optional<String> own = source.apply(KEY_STORE);
        if (trusted.isEmpty() && own.isEmpty()) {
            return Optional.empty();
        }
        KeyManager[] keys = own.isEmpty() ? null : keys(own.get());
        TrustManager[] trust = trusted.isEmpty() ? null : trust(trusted.get());
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(keys, trust, null);
            return Optional.of(context);
        } catch (GeneralSecurityException e) {
            throw MpregException.of(
                    ErrorCode.BAD_CONFIGURATION, "TLS cannot be used: " + e, Map.of(), e);
        }
    }

    private KeyManager[] keys(String file) {
        Optional<char[]> password = password(KEY_STORE_PASSWORD);
        KeyStore store = store(KEY_STORE, file, KEY_STORE_PASSWORD, password);
        try {
            if (Collections.list(store.aliases()).stream()
                    .noneMatch(alias -> isKey(store, alias))) {
                throw empty(KEY_STORE, file, "private key", KEY_STORE_PASSWORD, password);
            }
            KeyManagerFactory keys =
                    KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            keys.init(store, password.orElse(null));
            return keys.getKeyManagers();
        } catch (GeneralSecurityException e) {
            throw unusable(
                    KEY_STORE,
                    file,
                    password.isPresent()
                            ? "its private key cannot be read with the password of the store"
                            : "its private key needs a password; " + advice(KEY_STORE_PASSWORD),
                    e);
        }
    }

    private static boolean isKey(KeyStore store, String alias) {
        try {
            return store.isKeyEntry(alias);
        } catch (KeyStoreException e) {
            throw new IllegalStateException("the key store was loaded", e);
        }
    }

    private TrustManager[] trust(String file) {
        Optional<char[]> password = password(TRUST_STORE_PASSWORD);
        KeyStore store = store(TRUST_STORE, file, TRUST_STORE_PASSWORD, password);
        try {
            TrustManagerFactory trust =
                    TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(store);
            TrustManager[] managers = trust.getTrustManagers();
            for (TrustManager manager : managers) {
                if (manager instanceof X509TrustManager certificates
                        && certificates.getAcceptedIssuers().length > 0) {
                    return managers;
                }
            }
        } catch (GeneralSecurityException e) {
            throw unusable(
                    TRUST_STORE, file, "its certificates cannot be read: " + e.getMessage(), e);
        }
        throw empty(TRUST_STORE, file, "certificate", TRUST_STORE_PASSWORD, password);
    }

    private Optional<char[]> password(String key) {
        return source.apply(key).map(path -> new SecretFile(key, path).text().toCharArray());
    }

    private static KeyStore store(
            String key, String file, String passwordKey, Optional<char[]> password) {
        File place = new File(file);
        if (!place.isFile()) {
            throw unusable(key, file, "there is no such file", null);
        }
        try {
            return KeyStore.getInstance(place, password.orElse(null));
        } catch (IOException e) {
            boolean locked = e.getCause() instanceof UnrecoverableKeyException;
            throw unusable(
                    key,
                    file,
                    locked
                            ? "the password in the file that " + passwordKey + " names is wrong"
                            : "it cannot be read: " + e.getMessage(),
                    e);
        } catch (GeneralSecurityException e) {
            throw unusable(key, file, "it is not a PKCS12 or JKS key store", e);
        }
    }

    /**
     * Creates the error for a store without usable entries. An encrypted store looks empty when it
     * is opened without a password.
     */
    private static MpregException empty(
            String key, String file, String what, String passwordKey, Optional<char[]> password) {
        return unusable(
                key,
                file,
                password.isPresent()
                        ? "it has no " + what
                        : "it shows no " + what + " without a password; " + advice(passwordKey),
                null);
    }

    private static String advice(String passwordKey) {
        return "set the path of a password file in " + passwordKey;
    }

    private static MpregException unusable(
            String key, String file, String reason, @Nullable Exception cause) {
        return MpregException.of(
                ErrorCode.BAD_CONFIGURATION,
                key + ": the key store '" + file + "' cannot be used: " + reason,
                Map.of("key", key),
                cause);
    }
}
