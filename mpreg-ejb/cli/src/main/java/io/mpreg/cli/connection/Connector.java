package io.mpreg.cli.connection;

import io.mpreg.api.MpregConfigException;
import io.mpreg.cli.terminal.CommandFailure;
import io.mpreg.cli.terminal.Terminal;
import io.mpreg.client.ConnectionState;
import io.mpreg.client.Credentials;
import io.mpreg.client.MpregClients;
import io.mpreg.client.RemoteMpregClient;
import io.mpreg.client.RemoteOptions;
import io.mpreg.wire.text.MalformedTextException;
import io.mpreg.wire.text.SavedText;
import io.mpreg.wire.text.SecretFile;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/**
 * The connection options of all commands, and the connections that they lead to. An option
 * overrides its context.
 */
public final class Connector implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofSeconds(5);

    @Option(
            names = "--on",
            paramLabel = "URL|CONTEXT",
            scope = ScopeType.INHERIT,
            description =
                    "The node. Default: $MPREG_ON, the default context, or http://127.0.0.1:9080.")
    @Nullable String on;

    @Option(
            names = "--user",
            scope = ScopeType.INHERIT,
            description =
                    "The user. The password is in --password-file or $MPREG_PASSWORD, or is asked for.")
    @Nullable String user;

    @Option(
            names = "--password-file",
            paramLabel = "FILE",
            scope = ScopeType.INHERIT,
            description = "A file with the password.")
    @Nullable Path passwordFile;

    @Option(
            names = "--token-file",
            paramLabel = "FILE",
            scope = ScopeType.INHERIT,
            description = "A file with a bearer token; or set $MPREG_TOKEN.")
    @Nullable Path tokenFile;

    @Option(
            names = "--ca-file",
            paramLabel = "FILE",
            scope = ScopeType.INHERIT,
            description = "The certificates to trust, as PEM.")
    @Nullable Path caFile;

    @Option(
            names = "--timeout",
            scope = ScopeType.INHERIT,
            description = "The time that a request may take. Default: 30s.")
    Duration timeout = Duration.ofSeconds(30);

    private final Terminal terminal;
    private @Nullable RemoteOptions remote;
    private @Nullable RestClient rest;
    private @Nullable RemoteMpregClient client;
    private boolean dialled;

    public Connector(Terminal terminal) {
        this.terminal = terminal;
    }

    public Terminal terminal() {
        return terminal;
    }

    public Duration timeout() {
        return timeout;
    }

    /** Returns the client of the REST interface. */
    public RestClient rest() {
        if (rest == null) {
            rest = new RestClient(remote());
        }
        return rest;
    }

    /** Returns the client of the WebSocket protocol. */
    public RemoteMpregClient client() {
        if (client == null) {
            dialled = true;
            client = MpregClients.connect(remote(), terminal.edition());
        }
        return client;
    }

    /**
     * Converts what a command threw. The client has one code for a lost connection and for an
     * outage that the node reports.
     */
    public CommandFailure failure(Throwable thrown) {
        CommandFailure failure = CommandFailure.of(thrown);
        boolean lost = dialled && (client == null || client.state() != ConnectionState.CONNECTED);
        return lost && failure.isOutage()
                ? CommandFailure.unreachable(String.valueOf(failure.getMessage()))
                : failure;
    }

    /** Returns the effective options, as a context stores them. */
    public Map<String, String> options() {
        Contexts contexts = new Contexts(terminal);
        String target =
                Optional.ofNullable(on)
                        .or(() -> terminal.variable("MPREG_ON"))
                        .or(contexts::defaultName)
                        .orElse("127.0.0.1:9080")
                        .strip();
        Map<String, String> options =
                new TreeMap<>(
                        Contexts.isName(target)
                                ? contexts.get(target)
                                : Map.of("url", NodeAddress.parse(target).url()));
        if (user != null || tokenFile != null) {
            options.keySet().removeAll(Set.of("user", "password-file", "token-file"));
        }
        if (user != null) {
            options.put("user", user);
        }
        putFile(options, "password-file", passwordFile);
        putFile(options, "token-file", tokenFile);
        putFile(options, "ca-file", caFile);
        if (options.containsKey(options.containsKey("user") ? "token-file" : "password-file")) {
            throw CommandFailure.wrongUse("give either --user with its password, or --token-file");
        }
        return options;
    }

    private static void putFile(Map<String, String> options, String name, @Nullable Path file) {
        if (file != null) {
            options.put(name, file.toAbsolutePath().toString());
        }
    }

    private RemoteOptions remote() {
        if (remote == null) {
            Map<String, String> options = options();
            RemoteOptions plain =
                    RemoteOptions.to(NodeAddress.parse(options.getOrDefault("url", "")).webSocket())
                            .application("mpreg-cli")
                            .timeout(timeout)
                            .patience(PATIENCE);
            RemoteOptions known = credentials(options).map(plain::credentials).orElse(plain);
            remote =
                    options.containsKey("ca-file")
                            ? known.tls(trusting(options.get("ca-file")))
                            : known;
        }
        return remote;
    }

    private Optional<Credentials> credentials(Map<String, String> options) {
        String name = options.get("user");
        if (name == null) {
            return secret(options, "token-file", "MPREG_TOKEN")
                    .map(token -> Credentials.bearer(() -> token));
        }
        String password =
                secret(options, "password-file", "MPREG_PASSWORD")
                        .orElseGet(() -> askPassword(name));
        return Optional.of(Credentials.basic(name, () -> password));
    }

    private String askPassword(String name) {
        char[] typed =
                terminal.isInteractive()
                        ? Objects.requireNonNull(System.console())
                                .readPassword("Password of %s: ", name)
                        : null;
        if (typed == null) {
            throw CommandFailure.wrongUse(
                    "--user needs --password-file or the variable MPREG_PASSWORD");
        }
        return new String(typed);
    }

    private Optional<String> secret(Map<String, String> options, String option, String variable) {
        String file = options.get(option);
        try {
            return file == null
                    ? terminal.variable(variable)
                    : Optional.of(new SecretFile("--" + option, file).text());
        } catch (MpregConfigException e) {
            throw CommandFailure.wrongUse(String.valueOf(e.getMessage()));
        }
    }

    private static SSLContext trusting(String file) {
        try (InputStream pem = certificates(Path.of(file))) {
            KeyStore store = KeyStore.getInstance("PKCS12");
            store.load(null, null);
            for (Certificate certificate :
                    CertificateFactory.getInstance("X.509").generateCertificates(pem)) {
                store.setCertificateEntry("ca" + store.size(), certificate);
            }
            TrustManagerFactory trust =
                    TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(store);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, trust.getTrustManagers(), null);
            return context;
        } catch (IOException | GeneralSecurityException e) {
            throw CommandFailure.ofFile(file, e);
        }
    }

    /* The JDK finds no certificate behind a byte order mark. */
    private static InputStream certificates(Path file) throws IOException {
        byte[] content = Files.readAllBytes(file);
        try {
            return new ByteArrayInputStream(
                    SavedText.decode(content).getBytes(StandardCharsets.UTF_8));
        } catch (MalformedTextException binary) {
            return new ByteArrayInputStream(content);
        }
    }

    @Override
    public void close() {
        if (client != null) {
            client.close();
        }
    }
}
