package io.mpreg.web.endpoint;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.engine.admin.spi.RestResponse;
import io.mpreg.network.SessionPort;
import io.mpreg.network.SocketSettings;
import io.mpreg.web.rest.RestServlet;
import io.mpreg.wire.ws.RefusalHeader;
import jakarta.inject.Inject;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Keeps pages of other sites away from REST, the scrape and the console, since a browser adds its
 * user's credentials to their requests. Only origins listed by name pass. Clients that are no
 * browsers need nothing.
 */
public class BrowserFilter extends HttpFilter {
    private static final long serialVersionUID = 1L;
    private static final String POLICY =
            "default-src 'self'; img-src 'self' data:; object-src 'none'; base-uri 'none'; form-action 'self'; frame-ancestors 'none'";

    @Inject private transient @Nullable SessionPort port;

    @Override
    protected void doFilter(
            HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        SessionPort node = Objects.requireNonNull(port);
        Handshake.Notes notes = Handshake.Notes.of(request);
        response.setHeader("Content-Security-Policy", POLICY);
        response.setHeader("X-Content-Type-Options", "nosniff");
        // Files have the same time stamp in every version, so revalidation would miss an upgrade.
        response.setHeader("Cache-Control", "no-store");
        response.setHeader("Vary", "Origin");
        if (OriginRule.isListed(node.settings(), notes.origin())) {
            allow(response, notes.origin());
            if (request.getMethod().equals("OPTIONS")) {
                response.setStatus(HttpServletResponse.SC_NO_CONTENT);
                return;
            }
        } else {
            Optional<String> refusal = refusal(node.settings(), notes, request);
            if (refusal.isPresent()) {
                node.refused(notes.address(), notes.user(), refusal.get());
                RestServlet.write(
                        request,
                        response,
                        RestResponse.problem(
                                MpregException.of(ErrorCode.FORBIDDEN, refusal.get())));
                return;
            }
        }
        chain.doFilter(request, response);
        if (request.isAsyncStarted()) {
            return;
        }
        String cause = response.getHeader(RefusalHeader.NAME);
        if (cause != null
                && response.getStatus() == HttpServletResponse.SC_UNAUTHORIZED
                && !response.isCommitted()) {
            RestServlet.write(
                    request,
                    response,
                    RestResponse.problem(MpregException.of(ErrorCode.NOT_AUTHENTICATED, cause)));
        }
    }

    private static void allow(HttpServletResponse response, String origin) {
        response.setHeader(CrossOriginFilter.ALLOW_ORIGIN, origin);
        response.setHeader("Access-Control-Allow-Credentials", "true");
        response.setHeader("Access-Control-Allow-Methods", "GET, POST, PUT, PATCH, DELETE");
        response.setHeader(
                "Access-Control-Allow-Headers",
                "Authorization, Content-Type, If-Match, If-None-Match, Idempotency-Key, traceparent, tracestate");
        response.setHeader("Access-Control-Expose-Headers", "ETag, Location, Retry-After");
    }

    private static Optional<String> refusal(
            SocketSettings settings, Handshake.Notes notes, HttpServletRequest request) {
        String host = notes.host().toLowerCase(Locale.ROOT);
        String site = Objects.requireNonNullElse(request.getHeader("Sec-Fetch-Site"), "");
        boolean foreign =
                notes.origin().isEmpty()
                        ? site.endsWith("-site") && !request.getMethod().equals("GET")
                        : !OriginRule.isOwn(notes.origin().toLowerCase(Locale.ROOT), host);
        if (foreign) {
            return Optional.of(
                    "a page of origin '"
                            + notes.origin()
                            + "' may not use this path; list it by name in mpreg.transport.origins");
        }
        // After DNS rebinding a page reads without an origin. Scrapers come through sidecars under
        // any name.
        boolean rebound =
                OriginRule.hasForeignName(settings, notes)
                        && !OriginRule.allowsAll(settings)
                        && !request.getServletPath().equals("/metrics")
                        && settings.origins().stream()
                                .noneMatch(
                                        listed ->
                                                OriginRule.isOwn(
                                                        listed.toLowerCase(Locale.ROOT), host));
        return rebound
                ? Optional.of(
                        "an open node on the loopback address answers only to localhost; list "
                                + request.getScheme()
                                + "://"
                                + host
                                + " in mpreg.transport.origins")
                : Optional.empty();
    }
}
