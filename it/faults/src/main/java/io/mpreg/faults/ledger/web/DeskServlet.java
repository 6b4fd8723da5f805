package io.mpreg.faults.ledger.web;

import io.mpreg.ledger.app.Desk;
import io.mpreg.ledger.app.Entry;
import jakarta.inject.Inject;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.sql.SQLException;

/** The desk over HTTP. */
@WebServlet("/entries")
public class DeskServlet extends HttpServlet {

    private static final long serialVersionUID = 1L;

    @Inject transient Desk desk;

    @Override
    protected void doPost(HttpServletRequest request, HttpServletResponse response)
            throws IOException {
        try {
            desk.post(Entry.of(Long.parseLong(request.getParameter("id"))));
        } catch (SQLException | RuntimeException e) {
            response.setStatus(HttpServletResponse.SC_CONFLICT);
            response.getWriter().print(e);
        }
    }
}
