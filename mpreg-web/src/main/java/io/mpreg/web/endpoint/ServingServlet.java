package io.mpreg.web.endpoint;

import io.mpreg.ejb.admin.AdminPort;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Answers a load balancer's {@code GET /serving}: 200 while this node can serve clients, and else
 * 503. It needs no login, and asks no other node.
 */
public class ServingServlet extends HttpServlet {

    private static final long serialVersionUID = 1L;

    @Inject private transient @Nullable AdminPort port;

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response)
            throws IOException {
        Optional<String> obstacle = Objects.requireNonNull(port).whyNotServing();
        response.setStatus(
                obstacle.isEmpty()
                        ? HttpServletResponse.SC_OK
                        : HttpServletResponse.SC_SERVICE_UNAVAILABLE);
        response.setContentType("text/plain;charset=UTF-8");
        response.setHeader("Cache-Control", "no-store");
        String text = obstacle.map(reason -> "not serving: " + reason).orElse("serving");
        response.getOutputStream().write((text + "\n").getBytes(StandardCharsets.UTF_8));
    }

    /* HAProxy probes with this method by default. */
    @Override
    protected void doOptions(HttpServletRequest request, HttpServletResponse response)
            throws IOException {
        doGet(request, response);
    }
}
