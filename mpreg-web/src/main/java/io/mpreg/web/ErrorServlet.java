package io.mpreg.web;

import jakarta.servlet.RequestDispatcher;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

/**
 * Explains an HTTP error in one sentence. It replaces the server's error pages, which show Java
 * exception names.
 */
public class ErrorServlet extends HttpServlet {

    private static final long serialVersionUID = 1L;

    @Override
    protected void service(HttpServletRequest request, HttpServletResponse response)
            throws IOException {
        Object code = request.getAttribute(RequestDispatcher.ERROR_STATUS_CODE);
        // A direct request for the error page gets 404.
        int status = code instanceof Integer known ? known : HttpServletResponse.SC_NOT_FOUND;
        if (status == HttpServletResponse.SC_FORBIDDEN) {
            // WildFly answers 403 for a folder without an index page.
            status = HttpServletResponse.SC_NOT_FOUND;
        }
        response.setStatus(status);
        response.setContentType("text/plain;charset=UTF-8");
        response.getOutputStream().write(sentence(status).getBytes(StandardCharsets.UTF_8));
    }

    private static String sentence(int status) {
        return switch (status) {
            case HttpServletResponse.SC_NOT_FOUND ->
                    "MPREG serves nothing here. Clients connect to the WebSocket at /mpreg/ws.";
            case HttpServletResponse.SC_METHOD_NOT_ALLOWED ->
                    "MPREG does not allow this method here.";
            case HttpServletResponse.SC_UNAUTHORIZED -> "MPREG requires authentication.";
            default ->
                    status < HttpServletResponse.SC_INTERNAL_SERVER_ERROR
                            ? "MPREG does not understand this request."
                            : "MPREG failed to answer; the log of the server says why.";
        };
    }
}
