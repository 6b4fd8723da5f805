package io.mpreg.faults.ledger.web;

import io.mpreg.ledger.app.Desk;
import io.mpreg.ledger.app.Entry;
import io.mpreg.ledger.app.Saga;
import io.mpreg.ledger.app.SagaDesk;
import jakarta.inject.Inject;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Instant;

/** The desks over HTTP. */
@WebServlet({"/entries", "/sagas"})
public class DeskServlet extends HttpServlet {

    private static final long serialVersionUID = 1L;

    @Inject transient Desk desk;
    @Inject transient SagaDesk sagas;

    @Override
    protected void doPost(HttpServletRequest request, HttpServletResponse response)
            throws IOException {
        try {
            long id = Long.parseLong(request.getParameter("id"));
            if (request.getServletPath().equals("/sagas")) {
                sagas.start(Saga.of(id), Instant.now());
            } else {
                desk.post(Entry.of(id));
            }
        } catch (SQLException | RuntimeException e) {
            response.setStatus(HttpServletResponse.SC_CONFLICT);
            response.getWriter().print(e);
        }
    }
}
