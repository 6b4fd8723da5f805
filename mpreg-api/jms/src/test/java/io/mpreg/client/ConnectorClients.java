package io.mpreg.client;

import io.mpreg.api.codec.ApplicationCodec;
import io.mpreg.api.codec.Codecs;
import io.mpreg.client.connection.ClientSettings;
import io.mpreg.client.link.Connector;

/** The remote client over a connector of a test, which only this package can make. */
public final class ConnectorClients {

    private ConnectorClients() {}

    public static RemoteMpregClient over(Connector connector, String application) {
        return new ProtocolClient(
                        connector,
                        ClientSettings.of(application),
                        ClientThreads.own(),
                        new ApplicationCodec.Unbound(Codecs.plain()))
                .start();
    }
}
