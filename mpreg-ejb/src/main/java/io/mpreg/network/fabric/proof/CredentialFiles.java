package io.mpreg.network.fabric.proof;

import io.mpreg.api.MpregConfigException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** Readers of key stores and trust stores, for the links between nodes and clusters. */
public final class CredentialFiles {

    private CredentialFiles() {}

    /** Runs the reader of a file, and turns its failure into an error that names the key. */
    public static <T> T read(String key, Path file, Callable<T> reader) {
        try {
            return reader.call();
        } catch (Exception e) {
            String reason =
                    Files.isReadable(file)
                            ? e.getMessage()
                            : "there is no readable file " + file.toAbsolutePath();
            throw MpregConfigException.of(
                    List.of(key + " = '" + file + "' cannot be used: " + reason));
        }
    }

    public static TrustManagerFactory trust(Path file, char[] password)
            throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance(file.toFile(), password);
        if (store.size() == 0) {
            throw new CertificateException(
                    "it has no trusted certificate; add one with keytool -importcert");
        }
        TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
        factory.init(store);
        return factory;
    }

    public static KeyManagerFactory keys(KeyStore store, char[] password)
            throws GeneralSecurityException {
        KeyManagerFactory factory =
                KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        factory.init(store, password);
        return factory;
    }

    /** Returns a TLS context; without a trust store it trusts the JVM's authorities. */
    public static SSLContext context(
            Optional<KeyManagerFactory> keys, Optional<TrustManagerFactory> trust) {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(
                    keys.map(KeyManagerFactory::getKeyManagers).orElse(null),
                    trust.map(TrustManagerFactory::getTrustManagers).orElse(null),
                    null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("the JVM has no TLS", e);
        }
    }
}
