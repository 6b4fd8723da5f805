package io.mpreg.network.federation;

import io.mpreg.client.Credentials;
import io.mpreg.network.fabric.proof.CredentialFiles;
import io.mpreg.network.fabric.proof.MemberCredentials;
import io.mpreg.wire.text.SecretFile;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/**
 * The loaded {@link DialSettings}. Passwords and tokens are read at each dial, so they can be
 * rotated.
 */
final class LinkCredentials {

    private final DialSettings settings;
    private final MemberCredentials tls;

    /** Reads all files once, so that a wrong one refuses the start with the name of its key. */
    LinkCredentials(DialSettings settings) {
        this.settings = settings;
        settings.logins().keySet().forEach(this::authorization);
        char[] password =
                settings.storePasswordFile()
                        .map(file -> line(DialSettings.STORE_PASSWORD_FILE, file))
                        .orElse("")
                        .toCharArray();
        Optional<TrustManagerFactory> trust =
                settings.trustStore().map(file -> trust(file, password));
        Optional<KeyManagerFactory> keys = settings.keyStore().map(file -> keys(file, password));
        tls =
                new MemberCredentials(
                        List.of(),
                        trust.isEmpty() && keys.isEmpty()
                                ? Optional.empty()
                                : Optional.of(CredentialFiles.context(keys, trust)));
    }

    SSLContext tls() {
        return tls.context();
    }

    /** Returns the {@code Authorization} header for a cluster. */
    Optional<String> authorization(String cluster) {
        DialSettings.Login login = settings.logins().getOrDefault(cluster, settings.login());
        Optional<String> token =
                login.tokenFile().map(file -> line(login.keys() + "token-file", file));
        if (token.isPresent()) {
            return Optional.of(Credentials.bearer(token::get).header());
        }
        return login.passwordFile()
                .map(file -> line(login.keys() + "password-file", file))
                .map(password -> Credentials.basic(login.user(), () -> password).header());
    }

    private static TrustManagerFactory trust(Path file, char[] password) {
        return CredentialFiles.read(
                DialSettings.TRUST_STORE, file, () -> CredentialFiles.trust(file, password));
    }

    private static KeyManagerFactory keys(Path file, char[] password) {
        return CredentialFiles.read(
                DialSettings.KEY_STORE,
                file,
                () ->
                        CredentialFiles.keys(
                                KeyStore.getInstance(file.toFile(), password), password));
    }

    private static String line(String key, Path file) {
        SecretFile secret = new SecretFile(key, file.toString());
        String text = secret.text();
        if (text.isEmpty()) {
            throw secret.refusal("it is empty");
        }
        return text;
    }
}
