package io.mpreg.web;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.web.endpoint.UpgradeFilter;
import jakarta.servlet.ServletOutputStream;
import jakarta.servlet.WriteListener;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A plain HTTP request gets a status and a sentence, not the name of a Java exception. */
class PlainHttpRequestTest {

    private final List<Object> statuses = new ArrayList<>();
    private final StringBuilder body = new StringBuilder();
    private final HttpServletRequest request = fake(HttpServletRequest.class);
    private final HttpServletResponse response = fake(HttpServletResponse.class);

    @Test
    void theWebSocketPathAsksForAnUpgrade() throws Exception {
        new UpgradeFilter().doFilter(request, response, (in, out) -> statuses.add("passed on"));
        assertThat(statuses).containsExactly(426);
        assertThat(body).contains("WebSocket", "mpreg.v1.json");
    }

    @Test
    void theErrorPageNamesTheEndpoint() throws Exception {
        new ErrorServlet().service(request, response);
        assertThat(statuses).containsExactly(404);
        assertThat(body).contains("/mpreg/ws");
    }

    private <T> T fake(Class<T> type) {
        return type.cast(
                Proxy.newProxyInstance(
                        type.getClassLoader(),
                        new Class<?>[] {type},
                        (self, method, arguments) ->
                                switch (method.getName()) {
                                    case "setStatus" -> statuses.add(arguments[0]);
                                    case "getOutputStream" -> new Body();
                                    default -> null;
                                }));
    }

    private final class Body extends ServletOutputStream {
        @Override
        public void write(int b) {
            body.append((char) b);
        }

        @Override
        public boolean isReady() {
            return true;
        }

        @Override
        public void setWriteListener(WriteListener listener) {}
    }
}
