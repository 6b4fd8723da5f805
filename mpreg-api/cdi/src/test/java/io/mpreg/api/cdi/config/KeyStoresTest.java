package io.mpreg.api.cdi.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.MpregConfigException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.assertj.core.api.AbstractThrowableAssert;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A key store is either usable or refused with the reason. */
class KeyStoresTest {

    @TempDir static Path folder;

    @BeforeAll
    static void make() throws Exception {
        Files.writeString(folder.resolve("secret"), "secret\n");
        Files.writeString(folder.resolve("other"), "other1\n");
        Files.writeString(folder.resolve("none.p12"), "no key store");
        keytool("-genkeypair", "own.p12", "-keyalg", "EC", "-dname", "CN=node");
        keytool("-exportcert", "own.p12", "-file", path("node.crt"));
        keytool("-importcert", "trusted.p12", "-noprompt", "-file", path("node.crt"));
        keytool(
                "-importcert",
                "trusted.jks",
                "-noprompt",
                "-storetype",
                "JKS",
                "-file",
                path("node.crt"));
        keytool(
                "-importcert",
                "plain.p12",
                "-noprompt",
                "-J-Dkeystore.pkcs12.certProtectionAlgorithm=NONE",
                "-file",
                path("node.crt"));
        keytool("-importcert", "empty.p12", "-noprompt", "-file", path("node.crt"));
        keytool("-delete", "empty.p12");
    }

    private static String path(String name) {
        return folder.resolve(name).toString();
    }

    private static void keytool(String command, String store, String... more)
            throws IOException, InterruptedException {
        List<String> all =
                new ArrayList<>(
                        List.of(
                                Path.of(System.getProperty("java.home"), "bin", "keytool")
                                        .toString(),
                                "-J-XX:TieredStopAtLevel=1",
                                "-J-XX:+UseSerialGC",
                                command,
                                "-alias",
                                "node",
                                "-keystore",
                                path(store),
                                "-storepass",
                                "secret"));
        all.addAll(List.of(more));
        Process process = new ProcessBuilder(all).redirectErrorStream(true).start();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(said).isZero();
    }

    private static boolean isUsed(String key, String store, String passwordKey, String password) {
        Map<String, String> values = new HashMap<>();
        values.put(key, path(store));
        if (!password.isEmpty()) {
            values.put(passwordKey, path(password));
        }
        return new KeyStores(name -> Optional.ofNullable(values.get(name))).context().isPresent();
    }

    private static boolean isTrusted(String store, String password) {
        return isUsed(KeyStores.TRUST_STORE, store, KeyStores.TRUST_STORE_PASSWORD, password);
    }

    private static boolean isShown(String store, String password) {
        return isUsed(KeyStores.KEY_STORE, store, KeyStores.KEY_STORE_PASSWORD, password);
    }

    private static AbstractThrowableAssert<?, ?> assertTrustRefused(String store, String password) {
        return assertThatThrownBy(() -> isTrusted(store, password))
                .isInstanceOf(MpregConfigException.class)
                .hasMessageStartingWith("mpreg.client.trust-store: the key store '" + path(store));
    }

    @Test
    void aTrustStoreWorksWithItsPassword() {
        assertThat(isTrusted("trusted.p12", "secret")).isTrue();
        assertThat(isTrusted("trusted.jks", "secret")).isTrue();
    }

    @Test
    void aTrustStoreThatCanBeReadWithoutAPasswordNeedsNone() {
        assertThat(isTrusted("trusted.jks", "")).isTrue();
        assertThat(isTrusted("plain.p12", "")).isTrue();
    }

    @Test
    void aTrustStoreThatTrustsNobodyIsRefused() {
        assertTrustRefused("trusted.p12", "")
                .hasMessageContaining("it shows no certificate without a password")
                .hasMessageContaining("mpreg.client.trust-store-password-file");
        assertTrustRefused("empty.p12", "secret").hasMessageContaining("it has no certificate");
    }

    @Test
    void errorsNameTheirCause() {
        assertTrustRefused("nowhere.p12", "secret").hasMessageContaining("there is no such file");
        assertTrustRefused("none.p12", "secret")
                .hasMessageContaining("it is not a PKCS12 or JKS key store");
        assertTrustRefused("trusted.p12", "other")
                .hasMessageContaining("the password in the file that")
                .hasMessageContaining("is wrong");
        assertTrustRefused("trusted.jks", "other").hasMessageContaining("is wrong");
        assertThatThrownBy(() -> isTrusted("trusted.p12", "nowhere"))
                .hasMessageContaining("mpreg.client.trust-store-password-file: the file '");
    }

    @Test
    void anOwnKeyStoreShowsACertificateOrIsRefused() {
        assertThat(isShown("own.p12", "secret")).isTrue();
        assertThatThrownBy(() -> isShown("own.p12", "")).hasMessageContaining("password");
        assertThatThrownBy(() -> isShown("trusted.p12", "secret"))
                .hasMessageContaining("mpreg.client.key-store: ")
                .hasMessageContaining("it has no private key");
    }
}
