package io.mpreg.client;

import io.mpreg.api.codec.ApplicationCodec;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.codec.Compatibility;
import io.mpreg.api.codec.ValueCodec;
import io.mpreg.api.edition.Edition;
import io.mpreg.api.spi.Advice;
import io.mpreg.api.spi.Identity;
import io.mpreg.client.connection.ClientSettings;
import io.mpreg.client.leader.LeaderConnector;
import io.mpreg.client.link.BridgeConnector;
import io.mpreg.client.link.Connector;
import io.mpreg.client.link.WebSocketConnector;
import io.mpreg.wire.text.ProcessKeys;
import java.util.Optional;

/**
 * Makes clients for any JVM; nothing but the JDK is needed.
 *
 * <pre>{@code
 * try (RemoteMpregClient mpreg =
 *         MpregClients.connect(RemoteOptions.to("ws://localhost:9080/mpreg/ws"))) {
 *     mpreg.topics().publish("orders.eu.created", Map.of("id", 17));
 * }
 * }</pre>
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 *
 * @since 0.1
 */
public final class MpregClients {

    private MpregClients() {}

    /**
     * Creates a client that connects to a node over WebSocket or TCP and reconnects whenever the
     * connection breaks. Returns at once; operations wait for the connection. Its edition is
     * {@linkplain Edition#ofProcess that of the process}, unless its codec has one.
     */
    public static RemoteMpregClient connect(RemoteOptions options) {
        return connect(options, editionOf(options));
    }

    /**
     * Creates a client with the defaults of an edition, whatever the process names.
     *
     * @since 0.5
     */
    public static RemoteMpregClient connect(RemoteOptions options, Edition edition) {
        return connect(options, ClientThreads.own(), edition);
    }

    /** Creates a client on the caller's threads. Closing the client closes them. */
    public static RemoteMpregClient connect(RemoteOptions options, ClientThreads threads) {
        return connect(options, threads, editionOf(options));
    }

    /**
     * Creates a client on the caller's threads, with the defaults of an edition.
     *
     * @since 0.5
     */
    public static RemoteMpregClient connect(
            RemoteOptions options, ClientThreads threads, Edition edition) {
        ClientSettings settings =
                ClientSettings.of(options.application())
                        .timeouts(options.timeout(), options.patience())
                        .packFrom(options.packFrom());
        WebSocketConnector inTurn = new WebSocketConnector(options, threads);
        Connector connector =
                options.nearQueue()
                        .<Connector>map(
                                queue ->
                                        new LeaderConnector(
                                                queue, inTurn, inTurn.each(), settings, threads))
                        .orElse(inTurn);
        ApplicationCodec codec =
                options.codec()
                        .<ApplicationCodec>map(ApplicationCodec.Unbound::new)
                        .orElseGet(() -> Codecs.standard(loader()));
        return new ProtocolClient(connector, settings, threads, Codecs.inEdition(codec, edition))
                .start();
    }

    private static Edition editionOf(RemoteOptions options) {
        Edition ofCodec = options.codec().map(ValueCodec::edition).orElse(Edition.DEFAULT);
        if (!ofCodec.equals(Edition.DEFAULT)) {
            return ofCodec;
        }
        if (ProcessKeys.value(Compatibility.KEY).orElse("").isBlank()) {
            Advice.inform(
                    "a remote client names no edition, so it has the defaults of 0.4; set the system property "
                            + Compatibility.KEY
                            + " to the release that the program was written for, or pass an Edition to connect");
        }
        return Edition.ofProcess();
    }

    /**
     * Creates a client for a node that another class loader of this process has published.
     *
     * @param application the client's name in the node's monitor
     * @param codec the converter of values; closed with the client
     * @param threads closed with the client
     */
    public static RemoteMpregClient bridge(
            String application, ApplicationCodec codec, ClientThreads threads) {
        return bridge(application, Identity.NONE, codec, threads);
    }

    /** Creates a bridged client that acts as a user. */
    public static RemoteMpregClient bridge(
            String application, Identity identity, ApplicationCodec codec, ClientThreads threads) {
        return new ProtocolClient(
                        new BridgeConnector(application, identity, codec.edition()),
                        ClientSettings.of(application),
                        threads,
                        codec)
                .start();
    }

    private static ClassLoader loader() {
        return Optional.ofNullable(Thread.currentThread().getContextClassLoader())
                .orElse(MpregClients.class.getClassLoader());
    }
}
