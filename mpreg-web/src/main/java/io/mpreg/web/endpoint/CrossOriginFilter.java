package io.mpreg.web.endpoint;

import io.mpreg.network.SessionPort;
import io.mpreg.network.SocketSettings;
import io.mpreg.wire.ws.RefusalHeader;
import jakarta.inject.Inject;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Lets pages of allowed origins ask for a ticket, and every page load {@code mpreg.js} (CORS). Only
 * an origin that is listed by name may use the browser's own credentials.
 */
public class CrossOriginFilter extends HttpFilter {
    private static final long serialVersionUID = 1L;
    static final String ALLOW_ORIGIN = "Access-Control-Allow-Origin";

    @Inject private transient @Nullable SessionPort port;

    @Override
    protected void doFilter(
            HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        if (request.getRequestURI().equals(request.getContextPath() + "/mpreg.js")) {
            // The file has the same time stamp in every version, so a cache would miss an upgrade.
            response.setHeader("Cache-Control", "no-store");
            response.setHeader(ALLOW_ORIGIN, "*");
            chain.doFilter(request, response);
            return;
        }
        SocketSettings settings = Objects.requireNonNull(port).settings();
        String origin = request.getHeader("Origin");
        response.addHeader("Vary", "Origin");
        if (origin != null && OriginRule.isListed(settings, origin)) {
            response.setHeader(ALLOW_ORIGIN, origin);
            response.setHeader("Access-Control-Allow-Credentials", "true");
        } else if (OriginRule.allowsAll(settings)) {
            response.setHeader(ALLOW_ORIGIN, "*");
        }
        if (origin != null && request.getMethod().equals("OPTIONS")) {
            // A preflight request has no credentials, so it must not reach the authentication.
            response.setHeader("Access-Control-Allow-Methods", "POST");
            response.setHeader("Access-Control-Allow-Headers", "Authorization");
            response.setStatus(HttpServletResponse.SC_NO_CONTENT);
            return;
        }
        response.setHeader("Access-Control-Expose-Headers", RefusalHeader.NAME);
        chain.doFilter(request, response);
    }
}
