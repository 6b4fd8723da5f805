package io.mpreg.it.contract;

import org.junit.jupiter.api.Test;

/** Connections that the node reads and writes itself, on servers that let it. */
@RunsOn(SharedNode.TUNED)
public class StreamsIT extends TrafficContract {

    @Test
    void theTcpPortOfAnOpenNodeCarriesAnonymousClients() throws Exception {
        assertDurableMessagesArrive("tcp://" + Node.tcpAddress(), "traffic-tcp");
        assertStreamIsReplayed("tcp://" + Node.tcpAddress(), "traffic-tcp-stream");
    }
}
