package io.mpreg.web.rest;

import io.mpreg.ejb.admin.AdminPort;
import io.mpreg.engine.admin.spi.RestRequest;
import io.mpreg.engine.admin.spi.RestResponse;
import io.mpreg.network.User;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Passes {@code /api/v1/*} and {@code /metrics} to the node. */
public class RestServlet extends HttpServlet {
    private static final long serialVersionUID = 1L;

    @Inject private transient @Nullable AdminPort port;

    @Override
    protected void service(HttpServletRequest request, HttpServletResponse response)
            throws IOException {
        write(request, response, answer(request));
    }

    private RestResponse answer(HttpServletRequest request) throws IOException {
        AdminPort node = Objects.requireNonNull(port);
        User user = User.of(request.getUserPrincipal(), request::isUserInRole);
        String address = request.getRemoteAddr() + ":" + request.getRemotePort();
        String method = request.getMethod().equals("HEAD") ? "GET" : request.getMethod();
        if (request.getServletPath().equals("/metrics")) {
            return method.equals("GET")
                    ? node.scrape(user, address)
                    : RestResponse.problem(RestResponse.wrongMethod("GET"));
        }
        Map<String, String> conditions = new HashMap<>();
        for (String name : List.of("If-Match", "If-None-Match", "Content-Length")) {
            if (request.getHeader(name) != null) {
                conditions.put(name, String.join(",", Collections.list(request.getHeaders(name))));
            }
        }
        // The raw path, because a name may contain an encoded slash.
        String uri = request.getRequestURI();
        String path = uri.startsWith(base(request)) ? uri.substring(base(request).length()) : uri;
        return node.answer(
                user,
                address,
                new RestRequest(
                        method,
                        path,
                        Objects.requireNonNullElse(request.getQueryString(), ""),
                        conditions,
                        request.getInputStream()));
    }

    private static String base(HttpServletRequest request) {
        return request.getContextPath() + "/api/v1";
    }

    /** Sends a response of the node. */
    public static void write(
            HttpServletRequest request, HttpServletResponse response, RestResponse answer)
            throws IOException {
        response.setStatus(answer.status());
        answer.headers()
                .forEach(
                        (name, value) ->
                                response.setHeader(
                                        name,
                                        name.equals("Location") ? base(request) + value : value));

        if (answer.status() == HttpServletResponse.SC_NOT_MODIFIED) {
            return;
        }
        response.setContentType(answer.body().contentType());
        if (answer.stream().isPresent()) {
            if (!request.getMethod().equals("HEAD")) {
                answer.stream().get().writeTo(response.getOutputStream());
            }
            return;
        }
        response.setContentLength(answer.body().size());
        if (!request.getMethod().equals("HEAD")) {
            response.getOutputStream().write(answer.body().bytes());
        }
    }
}
