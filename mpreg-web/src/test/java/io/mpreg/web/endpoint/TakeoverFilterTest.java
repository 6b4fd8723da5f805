package io.mpreg.web.endpoint;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.wire.ws.AcceptKey;
import jakarta.servlet.http.HttpServletRequest;
import java.lang.reflect.Proxy;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class TakeoverFilterTest {

    private final Map<String, String> headers = new HashMap<>();
    private String method = "GET";

    private boolean takes() {
        return TakeoverFilter.takes(
                (HttpServletRequest)
                        Proxy.newProxyInstance(
                                getClass().getClassLoader(),
                                new Class<?>[] {HttpServletRequest.class},
                                (proxy, asked, arguments) ->
                                        switch (asked.getName()) {
                                            case "getMethod" -> method;
                                            default -> header((String) arguments[0]);
                                        }));
    }

    private String header(String name) {
        return headers.get(name.toLowerCase(Locale.ROOT));
    }

    private void handshake() {
        headers.put("upgrade", "WebSocket");
        headers.put("connection", "keep-alive, Upgrade");
        headers.put("sec-websocket-version", "13");
        headers.put("sec-websocket-key", "dGhlIHNhbXBsZSBub25jZQ==");
        headers.put("sec-websocket-protocol", "mpreg.v1.bin, mpreg.v1.json");
    }

    @Test
    void takesHandshakesForSupportedSubprotocols() {
        handshake();
        assertThat(takes()).isTrue();
        headers.put("sec-websocket-protocol", "something, mpreg.v1.bin");
        assertThat(takes()).isTrue();
        headers.put("sec-websocket-protocol", "mpreg.v1.json");
        assertThat(takes()).isFalse();
        headers.put("origin", "https://shop.example");
        assertThat(takes()).as("of a page").isTrue();
    }

    @Test
    void leavesEverythingElseToTheContainer() {
        assertThat(takes()).isFalse();
        for (String header : new String[] {"upgrade", "connection", "sec-websocket-key"}) {
            handshake();
            headers.remove(header);
            assertThat(takes()).as("without %s", header).isFalse();
        }
        handshake();
        headers.put("sec-websocket-version", "8");
        assertThat(takes()).isFalse();
        handshake();
        headers.put("sec-websocket-protocol", "mpreg.v2.json");
        assertThat(takes()).isFalse();
        headers.remove("sec-websocket-protocol");
        assertThat(takes()).isFalse();
        handshake();
        assertThat(takes()).isTrue();
        method = "POST";
        assertThat(takes()).isFalse();
    }

    @Test
    void hasTheServerCloseTheConnectionAfterTheWebSocket() {
        assertThat(TakeoverFilter.connection("")).isEqualTo("Upgrade, close");
        assertThat(
                        Stream.of(
                                        "Java-http-client/17.0.9",
                                        "okhttp/4.12.0",
                                        "Mozilla/5.0 AppleWebKit/605.1.15 Safari/605.1.15")
                                .map(TakeoverFilter::connection))
                .containsOnly("Upgrade");
    }

    @Test
    void answersTheKeyAsTheStandardHasIt() {
        assertThat(AcceptKey.of("dGhlIHNhbXBsZSBub25jZQ=="))
                .isEqualTo("s3pPLMBiTxaQ9kYGzzhZRbK+xOo=");
    }
}
