package io.mpreg.faults.rig;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class ProxyNetworkTest {
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void aOneWayCutHoldsItsDirectionBackUntilItHeals() throws IOException {
        try (ProxyNetwork network = new ProxyNetwork();
                ServerSocket server = new ServerSocket(0, 1, LOOPBACK)) {
            ProxyNetwork.Proxy proxy = network.link("a", "b", server.getLocalPort());
            network.cut((from, to) -> from.equals("a"));
            try (Socket a = new Socket(LOOPBACK, proxy.port());
                    Socket b = server.accept()) {
                a.getOutputStream().write(1);
                for (int i = 0; i < 100; i++) {
                    b.getOutputStream().write(i);
                    assertThat(a.getInputStream().read()).isEqualTo(i);
                }
                assertThat(b.getInputStream().available()).isZero();
                network.heal();
                assertThat(b.getInputStream().read()).isOne();
                assertThat(proxy.bytes()).isEqualTo(101);
            }
        }
    }

    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void anAbandonedConnectionLosesItsBytesWhileANewOnePasses() throws IOException {
        try (ProxyNetwork network = new ProxyNetwork();
                ServerSocket server = new ServerSocket(0, 1, LOOPBACK)) {
            ProxyNetwork.Proxy proxy = network.link("a", "b", server.getLocalPort());
            try (Socket old = new Socket(LOOPBACK, proxy.port());
                    Socket oldSession = server.accept()) {
                old.getOutputStream().write(1);
                assertThat(oldSession.getInputStream().read()).isOne();
                network.abandon(proxy);
                old.getOutputStream().write(2);
                try (Socket fresh = new Socket(LOOPBACK, proxy.port());
                        Socket freshSession = server.accept()) {
                    fresh.getOutputStream().write(3);
                    assertThat(freshSession.getInputStream().read()).isEqualTo(3);
                    network.endAbandoned();
                    assertThat(oldSession.getInputStream().readAllBytes()).isEmpty();
                    fresh.getOutputStream().write(4);
                    assertThat(freshSession.getInputStream().read()).isEqualTo(4);
                }
            }
        }
    }

    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void delayedBytesArriveInOrderAndBeforeTheEnd() throws IOException {
        try (ProxyNetwork network = new ProxyNetwork();
                ServerSocket server = new ServerSocket(0, 1, LOOPBACK)) {
            network.delay(Duration.ofMillis(20));
            ProxyNetwork.Proxy proxy = network.link("a", "b", server.getLocalPort());
            try (Socket a = new Socket(LOOPBACK, proxy.port());
                    Socket b = server.accept()) {
                for (int i = 1; i <= 3; i++) {
                    a.getOutputStream().write(i);
                }
                a.shutdownOutput();
                assertThat(b.getInputStream().readAllBytes()).containsExactly(1, 2, 3);
            }
        }
    }
}
