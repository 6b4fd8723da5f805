package io.mpreg.web.endpoint;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/** No handshake that the container answers creates an HTTP session, not even that of a node. */
class SessionlessHandshakeTest {

    private final List<String> calls = new ArrayList<>();

    @Test
    void theContainersWishForASessionCreatesNone() throws IOException, ServletException {
        Handshake.proceed(
                recording(HttpServletRequest.class),
                recording(HttpServletResponse.class),
                (request, response) -> ((HttpServletRequest) request).getSession());
        assertThat(calls).containsExactly("getSession[false]");
    }

    private <T> T recording(Class<T> type) {
        return type.cast(
                Proxy.newProxyInstance(
                        type.getClassLoader(),
                        new Class<?>[] {type},
                        (self, method, arguments) -> {
                            calls.add(method.getName() + Arrays.toString(arguments));
                            return null;
                        }));
    }
}
