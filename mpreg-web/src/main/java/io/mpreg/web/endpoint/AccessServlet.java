package io.mpreg.web.endpoint;

import io.mpreg.api.ErrorCode;
import io.mpreg.network.SessionPort;
import io.mpreg.wire.json.Json;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Answers {@code GET /access} with the reason for which a page without credentials is refused, or
 * with an empty object. Browsers hide the status of a failed handshake from pages.
 */
public class AccessServlet extends HttpServlet {
    private static final long serialVersionUID = 1L;

    @Inject private transient @Nullable SessionPort port;

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response)
            throws IOException {
        response.setContentType("application/json");
        response.setHeader("Cache-Control", "no-store");
        response.setHeader(CrossOriginFilter.ALLOW_ORIGIN, "*");
        response.getOutputStream().write(Json.write(refusal(Handshake.Notes.of(request))));
    }

    private Map<String, String> refusal(Handshake.Notes notes) {
        SessionPort node = Objects.requireNonNull(port);
        if (!notes.origin().isEmpty() && !OriginRule.allows(node.settings(), notes)) {
            node.refused(notes.address(), notes.user(), OriginRule.refusal(notes));
            return Map.of("code", ErrorCode.FORBIDDEN.id(), "message", OriginRule.refusal(notes));
        }
        return node.settings().secured()
                ? Map.of(
                        "code",
                        ErrorCode.NOT_AUTHENTICATED.id(),
                        "message",
                        "the node is secured; connect with a valid ticket")
                : Map.of();
    }
}
