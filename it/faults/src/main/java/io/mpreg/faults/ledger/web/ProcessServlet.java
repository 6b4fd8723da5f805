package io.mpreg.faults.ledger.web;

import io.mpreg.ledger.app.ProcessDesk;
import jakarta.inject.Inject;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.sql.SQLException;

/** The desk of the processes over HTTP. */
@WebServlet("/processes")
public class ProcessServlet extends HttpServlet {

    private static final long serialVersionUID = 1L;

    @Inject transient ProcessDesk desk;

    @Override
    protected void doPost(HttpServletRequest request, HttpServletResponse response)
            throws IOException {
        try {
            boolean taken =
                    ProcessDesk.give(
                            desk,
                            ProcessDesk.Order.valueOf(request.getParameter("order")),
                            Long.parseLong(request.getParameter("id")),
                            Integer.parseInt(request.getParameter("stage")));
            response.getWriter().print(taken);
        } catch (SQLException | RuntimeException e) {
            response.setStatus(HttpServletResponse.SC_CONFLICT);
            response.getWriter().print(e);
        }
    }
}
