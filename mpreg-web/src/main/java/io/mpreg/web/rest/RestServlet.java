package io.mpreg.web.rest;

import io.mpreg.concurrent.Futures;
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
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** Passes {@code /api/v1/*} and {@code /metrics} to the node. */
public class RestServlet extends HttpServlet {
    private static final long serialVersionUID = 1L;
    private static final long STOP_MS = 2000;

    private final transient Set<AsyncChannel> suspended = ConcurrentHashMap.newKeySet();

    @Inject private transient @Nullable AdminPort port;

    @Override
    protected void service(HttpServletRequest request, HttpServletResponse response)
            throws IOException {
        RestResponse answer = answer(request);
        if (answer.pending().isPresent()) {
            AsyncChannel channel = AsyncChannel.start(request, answer.pending().get());
            suspended.add(channel);
            var unused = channel.ended().thenRun(() -> suspended.remove(channel));
        } else {
            write(request, response, answer);
        }
    }

    /** Answers the suspended requests, which WildFly cannot end once this module has stopped. */
    @Override
    public void destroy() {
        suspended.forEach(AsyncChannel::abandon);
        try {
            Futures.getUninterruptibly(
                    CompletableFuture.allOf(
                            suspended.stream()
                                    .map(AsyncChannel::ended)
                                    .toArray(CompletableFuture<?>[]::new)),
                    STOP_MS);
        } catch (ExecutionException | TimeoutException e) {
            log(suspended.size() + " waiting requests end without an answer");
        }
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
        Map<String, String> headers = new HashMap<>();
        for (String name : RestRequest.HEADERS) {
            if (request.getHeader(name) != null) {
                headers.put(name, String.join(",", Collections.list(request.getHeaders(name))));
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
                        headers,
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
