package io.mpreg.it.probe.transactions;

import io.mpreg.api.MpregClient;
import jakarta.annotation.Resource;
import jakarta.inject.Inject;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.transaction.UserTransaction;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The entry for tests. A run responds with a line of the completed steps, then a line for each
 * cause of a failure.
 */
@WebServlet({"/run", "/meet", "/attachment"})
public class ScriptServlet extends HttpServlet {

    private static final long serialVersionUID = 1L;

    @Inject transient MpregClient mpreg;
    @Inject transient Script script;
    @Inject transient AnnotatedWork annotated;
    @Inject transient EjbWork ejb;
    @Resource transient UserTransaction transaction;

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response)
            throws IOException {
        response.setContentType("text/plain;charset=UTF-8");
        switch (request.getServletPath()) {
            case "/meet" -> script.meet();
            case "/attachment" -> response.getWriter().print(mpreg.attachment());
            default ->
                    response.getWriter()
                            .print(
                                    run(
                                            request.getParameter("by"),
                                            request.getParameter("id"),
                                            request.getParameter("steps")));
        }
    }

    private String run(String by, String id, String steps) {
        List<String> completed = new ArrayList<>();
        StringBuilder causes = new StringBuilder();
        try {
            switch (by) {
                case "annotation" -> annotated.run(id, steps, completed);
                case "ejb" -> ejb.run(id, steps, completed);
                case "user" -> runByHand(0, id, steps, completed);
                case "user-with-timeout" -> runByHand(1, id, steps, completed);
                case "none" -> script.run(id, steps, completed);
                default -> throw new IllegalArgumentException("unknown demarcation " + by);
            }
        } catch (Exception e) {
            for (Throwable cause = e; cause != null; cause = cause.getCause()) {
                causes.append(cause).append('\n');
                // WildFly reports the cause of a failed commit as suppressed.
                Stream.of(cause.getSuppressed()).forEach(one -> causes.append(one).append('\n'));
            }
        }
        return String.join(" ", completed) + "\n" + causes;
    }

    private void runByHand(int timeoutSeconds, String id, String steps, List<String> completed)
            throws Exception {
        transaction.setTransactionTimeout(timeoutSeconds);
        transaction.begin();
        transaction.setTransactionTimeout(0);
        try {
            script.run(id, steps, completed);
        } catch (IOException | RuntimeException e) {
            transaction.rollback();
            throw e;
        }
        transaction.commit();
    }
}
