package io.mpreg.it.probe.stream;

import static java.util.Objects.requireNonNull;

import io.mpreg.api.MpregClient;
import jakarta.inject.Inject;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;

/** Checks one rule of streams with the injected client, and answers "ok" or the failure. */
@WebServlet("/stream")
public class StreamServlet extends HttpServlet {

    private static final long serialVersionUID = 1L;

    @Inject transient MpregClient mpreg;

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response)
            throws IOException {
        response.setContentType("text/plain");
        String rule = request.getParameter("rule");
        String queue = "stream-" + mpreg.attachment() + "-" + rule;
        try {
            requireNonNull(StreamRules.ALL.get(rule), rule)
                    .check(new StreamRules(mpreg.queues(), queue));
            response.getWriter().write("ok");
        } catch (AssertionError | InterruptedException | RuntimeException e) {
            e.printStackTrace(response.getWriter());
        } finally {
            mpreg.queues().delete(queue);
        }
    }
}
