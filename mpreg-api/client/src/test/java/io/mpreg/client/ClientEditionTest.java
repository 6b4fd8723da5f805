package io.mpreg.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.MpregConfigException;
import io.mpreg.api.codec.ApplicationCodec;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.codec.Compatibility;
import io.mpreg.api.edition.Edition;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The sources of a remote client's edition. */
class ClientEditionTest {

    private final ServerSocket silent;
    private final RemoteOptions options;

    ClientEditionTest() throws IOException {
        silent = new ServerSocket(0, 9, InetAddress.getLoopbackAddress());
        options = RemoteOptions.to("ws://127.0.0.1:" + silent.getLocalPort() + "/mpreg/ws");
    }

    @AfterEach
    void reset() throws IOException {
        System.clearProperty(Compatibility.KEY);
        silent.close();
    }

    private static Edition editionOf(RemoteMpregClient client) {
        try (client) {
            return client.edition();
        }
    }

    @Test
    void theSystemPropertyHoldsUnlessTheProgramNamesAnEdition() {
        System.setProperty(Compatibility.KEY, "0.3");
        ApplicationCodec of02 =
                Codecs.compatible(new ApplicationCodec.Unbound(Codecs.plain()), Compatibility.V0_2);

        assertThat(editionOf(MpregClients.connect(options))).hasToString("0.3");
        assertThat(editionOf(MpregClients.connect(options.codec(Codecs.plain()))))
                .hasToString("0.3");
        assertThat(editionOf(MpregClients.connect(options.codec(of02)))).hasToString("0.2");
        assertThat(editionOf(MpregClients.connect(options, Edition.of("0.4")))).hasToString("0.4");
    }

    @Test
    void aFutureEditionMakesNoClient() {
        System.setProperty(Compatibility.KEY, "0.9");

        assertThatThrownBy(() -> MpregClients.connect(options))
                .isInstanceOf(MpregConfigException.class);
    }
}
