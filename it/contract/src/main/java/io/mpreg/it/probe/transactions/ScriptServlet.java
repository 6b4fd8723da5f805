package io.mpreg.it.probe.transactions;

import io.mpreg.api.MpregClient;
import jakarta.annotation.Resource;
import jakarta.inject.Inject;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.transaction.TransactionSynchronizationRegistry;
import jakarta.transaction.UserTransaction;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The entry for tests. A run responds with a line of the completed steps, then a line for each
 * cause of a failure.
 */
@WebServlet({"/run", "/meet", "/attachment", "/phase", "/outcomes", "/sell"})
public class ScriptServlet extends HttpServlet {

    private static final long serialVersionUID = 1L;

    @Inject transient MpregClient mpreg;
    @Inject transient Script script;
    @Inject transient AnnotatedWork annotated;
    @Inject transient EjbWork ejb;
    @Inject transient Phases phases;
    @Inject transient Operations operations;
    @Inject transient Tickets tickets;
    @Resource transient UserTransaction transaction;
    @Resource transient TransactionSynchronizationRegistry registry;

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response)
            throws IOException {
        response.setContentType("text/plain;charset=UTF-8");
        switch (request.getServletPath()) {
            case "/meet" -> script.meet();
            case "/attachment" -> response.getWriter().print(mpreg.attachment());
            case "/phase" -> runPhase(request);
            case "/outcomes" ->
                    response.getWriter().print(operations.outcomes(request.getParameter("id")));
            case "/sell" ->
                    response.getWriter()
                            .print(sell(request.getParameter("id"), request.getParameter("how")));
            default ->
                    response.getWriter()
                            .print(
                                    run(
                                            request.getParameter("by"),
                                            request.getParameter("id"),
                                            request.getParameter("steps")));
        }
    }

    private void runPhase(HttpServletRequest request) throws IOException {
        try {
            phases.run(
                    request.getParameter("id"),
                    Phases.Phase.valueOf(request.getParameter("phase")),
                    Boolean.parseBoolean(request.getParameter("commits")),
                    Boolean.parseBoolean(request.getParameter("hasSent")),
                    transaction,
                    registry);
        } catch (Exception e) {
            throw new IOException(e);
        }
    }

    private String sell(String id, String how) {
        try {
            Ticket ticket = tickets.sell(id, how);
            return ticket.getId() + " " + ticket.getSeats().get(0).getId();
        } catch (Exception e) {
            // WildFly throws the checked failure of the commit.
            return causes(e);
        }
    }

    private static String causes(Throwable failure) {
        StringBuilder causes = new StringBuilder();
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            causes.append(cause).append('\n');
            // WildFly reports the cause of a failed commit as suppressed.
            Stream.of(cause.getSuppressed()).forEach(one -> causes.append(one).append('\n'));
        }
        return causes.toString();
    }

    private String run(String by, String id, String steps) {
        List<String> completed = new ArrayList<>();
        String causes = "";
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
            causes = causes(e);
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
