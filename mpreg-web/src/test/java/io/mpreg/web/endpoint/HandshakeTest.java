package io.mpreg.web.endpoint;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.servlet.http.HttpServletRequest;
import java.lang.reflect.Proxy;
import java.util.List;
import org.junit.jupiter.api.Test;

class HandshakeTest {

    private static String negotiated(String... requested) {
        return new Handshake().getNegotiatedSubprotocol(List.of(), List.of(requested));
    }

    private static String hostWithoutHeader(String scheme, String name, int port) {
        Object request =
                Proxy.newProxyInstance(
                        HandshakeTest.class.getClassLoader(),
                        new Class<?>[] {HttpServletRequest.class},
                        (self, method, arguments) ->
                                switch (method.getName()) {
                                    case "getScheme" -> scheme;
                                    case "getServerName", "getLocalAddr" -> name;
                                    case "getServerPort", "getRemotePort" -> port;
                                    default -> null;
                                });
        return Handshake.Notes.of((HttpServletRequest) request).host();
    }

    @Test
    void theAuthorityOfHttp2IsTheHost() {
        assertThat(hostWithoutHeader("https", "shop.example", 9443)).isEqualTo("shop.example:9443");
        assertThat(hostWithoutHeader("https", "[::1]", 443)).isEqualTo("[::1]");
        // A proxy has terminated TLS, so the page's origin has another default port.
        assertThat(hostWithoutHeader("http", "shop.example", 80)).isEqualTo("shop.example");
    }

    @Test
    void takesTheFirstThatItSpeaks() {
        assertThat(negotiated("mpreg.v1.json")).isEqualTo("mpreg.v1.json");
        assertThat(negotiated("mpreg.v1.bin", "mpreg.v1.json")).isEqualTo("mpreg.v1.bin");
        assertThat(negotiated("x, mpreg.v1.json , mpreg.v1.bin")).isEqualTo("mpreg.v1.json");
        assertThat(negotiated("mpreg.v9.xml")).isEmpty();
        assertThat(negotiated()).isEmpty();
    }
}
