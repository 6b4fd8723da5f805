package io.mpreg.network.fabric;

import static io.mpreg.network.fabric.FabricNodes.awaitView;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.MpregConfigException;
import io.mpreg.network.fabric.FabricNodes.Node;
import io.mpreg.network.fabric.proof.MemberCredentials;
import io.mpreg.network.fabric.proof.ProofSettings;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Only a node with the secret or a member's certificate gets into a view. */
class MembershipProofTest {
    private static final String PASSWORD = "changeit";

    private final FabricNodes nodes = new FabricNodes();

    @TempDir Path folder;

    @AfterEach
    void stop() throws IOException {
        nodes.close();
    }

    private Path file(String text) throws IOException {
        return Files.writeString(Files.createTempFile(folder, "secret", ""), text);
    }

    @Test
    void aWrongOrMissingSecretIsRefusedInBothDirections() throws Exception {
        Node open = nodes.start("open");
        Node a = nodes.start("a", "secret-file=" + file("0123456789abcdef"), open.asSeed());
        Node b = nodes.start("b", "secret-file=" + file("0123456789abcdef\r\n"), a.asSeed());
        Node wrong = nodes.start("wrong", "secret-file=" + file("fedcba9876543210"), a.asSeed());
        nodes.awaitWarning(a.endpoint.url() + ": wrong secret");
        nodes.awaitWarning(a.endpoint.url() + ": no proof of membership");
        nodes.awaitWarning(open.endpoint.url() + ": no proof of membership");
        awaitView(a, b);
        awaitView(wrong);
        awaitView(open);
    }

    @Test
    void aSecretCanBeReplacedNodeByNode() throws Exception {
        Path old = file("0123456789abcdef");
        Path next = file("fedcba9876543210");
        Node a = nodes.start("a", "secret-file=" + old + ", " + next);
        awaitView(a, nodes.start("b", "secret-file=" + next + "," + old, a.asSeed()));
    }

    @Test
    void anUnusableProofRefusesTheStart() throws Exception {
        Map.of(
                        "mpreg.transport.secured=true",
                        "anybody could join the cluster",
                        "secret-file=" + file("short\n"),
                        "at least 16 characters",
                        "secret-file=" + folder.resolve("absent"),
                        "there is no readable file",
                        "key-store=" + file(""),
                        "needs mpreg.cluster.trust-store",
                        "trust-store=" + file("no store"),
                        "mpreg.cluster.trust-store = ",
                        "member-names=a",
                        "needs mpreg.cluster.key-store")
                .forEach(
                        (setting, text) ->
                                assertThatThrownBy(() -> nodes.start("a", setting))
                                        .isInstanceOf(MpregConfigException.class)
                                        .hasMessageContaining(text));
    }

    @Test
    @Tag("slow")
    void overTlsOnlyAMembersCertificateJoins() throws Exception {
        keytool("authority", "CN=authority", "-ext", "bc:c");
        keytool("node", "CN=node,O=shop", "-signer", "authority", "-ext", "san=ip:127.0.0.1");
        keytool("ann", "CN=ann,O=shop", "-signer", "authority");
        keytool("foreign", "CN=node,O=shop");
        Path trust = store(null, "authority");
        Path keys = store("node");
        Path passwordFile = file(PASSWORD + "\n");
        nodes.sockets =
                MemberCredentials.load(
                                new ProofSettings(
                                        List.of(),
                                        Optional.of(keys),
                                        Optional.of(trust),
                                        Optional.of(passwordFile),
                                        Set.of()))
                        .context()
                        .getServerSocketFactory();
        String password = "store-password-file=" + passwordFile;
        String trusting = "trust-store=" + trust;
        Node a = nodes.start("a", "key-store=" + keys, trusting, password);
        Node b =
                nodes.start(
                        "b",
                        "key-store=" + keys,
                        trusting,
                        password,
                        a.asSeed() + ",wss://localhost:" + a.endpoint.port());
        nodes.start(
                "user",
                "key-store=" + store("ann"),
                trusting,
                password,
                "member-names=ann,node",
                a.asSeed());
        nodes.start(
                "foreign",
                "key-store=" + store("foreign"),
                "trust-store=" + store(null, "authority", "foreign"),
                password,
                a.asSeed());
        nodes.awaitWarning("the certificate of 'ann' is not that of a member");
        nodes.awaitWarning("the certificate of 'node' is not valid for mpreg.cluster.trust-store");
        nodes.awaitWarning("No name matching localhost");
        awaitView(a, b);
        a.sendAll(b, 0, 100, 60_000);
        b.awaitReceived(100);
    }

    private void keytool(String alias, String name, String... more) throws Exception {
        List<String> command =
                new ArrayList<>(
                        List.of(
                                Path.of(System.getProperty("java.home"), "bin", "keytool")
                                        .toString(),
                                "-J-XX:TieredStopAtLevel=1",
                                "-genkeypair",
                                "-keyalg",
                                "EC",
                                "-alias",
                                alias,
                                "-dname",
                                name,
                                "-storepass",
                                PASSWORD,
                                "-keystore",
                                folder.resolve("all.p12").toString()));
        command.addAll(List.of(more));
        assertThat(new ProcessBuilder(command).start().waitFor()).isZero();
    }

    private Path store(String key, String... trusted) throws Exception {
        char[] password = PASSWORD.toCharArray();
        KeyStore all = KeyStore.getInstance(folder.resolve("all.p12").toFile(), password);
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        if (key != null) {
            store.setKeyEntry(
                    key, all.getKey(key, password), password, all.getCertificateChain(key));
        }
        for (String alias : trusted) {
            store.setCertificateEntry(alias, all.getCertificate(alias));
        }
        Path file = file("");
        try (OutputStream out = Files.newOutputStream(file)) {
            store.store(out, password);
        }
        return file;
    }

    @Test
    void aSecretIsTheSameHoweverItWasSaved() throws Exception {
        Path wide =
                Files.writeString(
                        folder.resolve("wide"),
                        "\uFEFF0123456789abcdef\r\n",
                        StandardCharsets.UTF_16LE);
        Node a = nodes.start("a", "secret-file=" + file("0123456789abcdef"));
        awaitView(a, nodes.start("b", "secret-file=" + wide, a.asSeed()));
    }
}
