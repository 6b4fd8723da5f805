package io.mpreg.bench.server.tls;

import io.mpreg.bench.server.deploy.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/**
 * TLS on the TCP ports of test servers. They share one certificate for the loopback address, which
 * they and this process trust.
 */
public final class LoopbackTls {

    /** The value of {@code mpreg.transport.tcp-tls} that asks for it. */
    public static final String NAME = "loopback";

    private static final String PASSWORD = "only-for-tests";
    private static final Object CREATION = new Object();

    private final Path store;

    /** Creates the TLS whose key store is in a folder. */
    public LoopbackTls(Path folder) {
        store = folder.resolve("loopback.p12").toAbsolutePath();
    }

    /** Writes a drop-in for Open Liberty or a script for WildFly, and returns its file. */
    public Path configuration(boolean liberty, Path folder) throws IOException {
        createAndTrust();
        String form =
                liberty
                        ? """
                        <server>
                          <featureManager><feature>transportSecurity-1.0</feature></featureManager>
                          <httpEndpoint id="defaultHttpEndpoint" httpsPort="-1"/>
                          <keyStore id="defaultKeyStore" location="${javax.net.ssl.trustStore}" password="%3$s" type="PKCS12"/>
                          <ssl id="%1$s" keyStoreRef="defaultKeyStore"/>
                        </server>
                        """
                        : """
                        embed-server --server-config=standalone-mpreg.xml --std-out=discard
                        cd /subsystem=elytron
                        ./key-store=%1$s:add(type=PKCS12,path="%2$s",credential-reference={clear-text="%3$s"})
                        ./key-manager=%1$s:add(key-store=%1$s,credential-reference={clear-text="%3$s"})
                        ./server-ssl-context=%1$s:add(key-manager=%1$s)
                        stop-embedded-server
                        """;
        return Files.writeString(
                folder.resolve(liberty ? "tls.xml" : "tls.cli"),
                form.formatted(NAME, store, PASSWORD));
    }

    public List<String> jvmOptions() {
        return List.of(
                "-Djavax.net.ssl.trustStore=" + store,
                "-Djavax.net.ssl.trustStorePassword=" + PASSWORD);
    }

    private void createAndTrust() throws IOException {
        synchronized (CREATION) {
            if (!Files.exists(store)) {
                List<String> command = new ArrayList<>();
                command.add(Path.of(System.getProperty("java.home"), "bin", "keytool").toString());
                command.addAll(List.of("-genkeypair", "-keyalg", "EC", "-validity", "3650"));
                command.addAll(List.of("-dname", "CN=loopback", "-ext", "san=ip:127.0.0.1"));
                command.addAll(List.of("-keystore", store.toString(), "-storepass", PASSWORD));
                Tool.run(
                        "keytool",
                        new ProcessBuilder(command),
                        store.resolveSibling("keytool.out"));
            }
        }
        try {
            TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
            trust.init(KeyStore.getInstance(store.toFile(), PASSWORD.toCharArray()));
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, trust.getTrustManagers(), null);
            SSLContext.setDefault(context);
        } catch (GeneralSecurityException e) {
            throw new IOException(store + " cannot be used; delete it", e);
        }
    }
}
