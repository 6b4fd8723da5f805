package io.mpreg.web.endpoint;

import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

/**
 * Passes handshakes on, and answers plain HTTP requests for the WebSocket path with 426 and an
 * explanation.
 */
public class UpgradeFilter extends HttpFilter {

    private static final long serialVersionUID = 1L;
    private static final int UPGRADE_REQUIRED = 426;

    @Override
    protected void doFilter(
            HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        if ("websocket".equalsIgnoreCase(request.getHeader("Upgrade"))) {
            Handshake.proceed(request, response, chain);
            return;
        }
        response.setStatus(UPGRADE_REQUIRED);
        response.setHeader("Upgrade", "websocket");
        response.setHeader("Connection", "Upgrade");
        response.setContentType("text/plain;charset=UTF-8");
        response.getOutputStream()
                .write(
                        "Clients of MPREG connect here with a WebSocket (subprotocol mpreg.v1.json)."
                                .getBytes(StandardCharsets.UTF_8));
    }
}
