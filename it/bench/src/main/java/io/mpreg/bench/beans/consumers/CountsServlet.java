package io.mpreg.bench.beans.consumers;

import jakarta.inject.Inject;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;

/**
 * Answers with the handled messages, those out of order, and the threads of the application's pool.
 */
@WebServlet("/*")
public class CountsServlet extends HttpServlet {

    private static final long serialVersionUID = 1L;

    @Inject transient Consumers consumers;

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response)
            throws IOException {
        long threads =
                request.getParameter("threads") == null
                        ? 0
                        : Thread.getAllStackTraces().keySet().stream()
                                .filter(thread -> thread.getName().matches("mpreg-consumers-\\d+"))
                                .count();
        response.getWriter()
                .print(consumers.handled() + " " + consumers.disordered() + " " + threads);
    }
}
