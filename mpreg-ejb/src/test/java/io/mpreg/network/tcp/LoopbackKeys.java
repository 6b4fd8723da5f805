package io.mpreg.network.tcp;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.network.fabric.proof.CredentialFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManagerFactory;

/** A TLS context that has a certificate for 127.0.0.1, and trusts it. */
final class LoopbackKeys {
    private static final String PASSWORD = "changeit";
    static final SSLContext CONTEXT = create();

    private LoopbackKeys() {}

    private static SSLContext create() {
        try {
            Path file = Files.createTempDirectory("keys").resolve("node.p12");
            List<String> command =
                    new ArrayList<>(
                            List.of(
                                    Path.of(System.getProperty("java.home"), "bin", "keytool")
                                            .toString(),
                                    "-keystore",
                                    file.toString(),
                                    "-storepass",
                                    PASSWORD));
            command.addAll(
                    List.of(
                            "-J-XX:TieredStopAtLevel=1 -genkeypair -keyalg EC -dname CN=ann -ext san=ip:127.0.0.1"
                                    .split(" ")));
            assertThat(new ProcessBuilder(command).start().waitFor()).isZero();
            KeyStore store = KeyStore.getInstance(file.toFile(), PASSWORD.toCharArray());
            Files.delete(file);
            Files.delete(file.getParent());
            TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
            trust.init(store);
            return CredentialFiles.context(
                    Optional.of(CredentialFiles.keys(store, PASSWORD.toCharArray())),
                    Optional.of(trust));
        } catch (IOException | GeneralSecurityException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    static SSLEngine serverEngine() {
        SSLEngine engine = CONTEXT.createSSLEngine();
        engine.setUseClientMode(false);
        engine.setWantClientAuth(true);
        return engine;
    }
}
