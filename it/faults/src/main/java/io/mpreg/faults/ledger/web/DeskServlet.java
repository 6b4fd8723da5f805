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
import java.util.stream.Stream;

/** The desks over HTTP. */
@WebServlet("/desk/*")
public class DeskServlet extends HttpServlet {

    private static final long serialVersionUID = 1L;

    @Inject transient Desk desk;
    @Inject transient SagaDesk sagas;

    @Override
    protected void doPost(HttpServletRequest request, HttpServletResponse response)
            throws IOException {
        try {
            long id = Long.parseLong(request.getParameter("id"));
            switch (request.getPathInfo()) {
                case "/post" -> desk.post(Entry.of(id));
                case "/start" -> sagas.start(Saga.of(id), Instant.now());
                case "/start-and-post" ->
                        desk.startAndPost(
                                Saga.of(id),
                                Stream.ofNullable(request.getParameterValues("entry"))
                                        .flatMap(Stream::of)
                                        .map(entry -> Entry.of(Long.parseLong(entry)))
                                        .toList(),
                                Instant.now());
                case "/send-numbers" -> desk.sendNumbers(Math.toIntExact(id));
                case "/cancel-and-approve" -> sagas.cancelAndApprove(Saga.of(id));
                case "/cancel-and-roll-back" -> sagas.cancelAndRollBack(Saga.of(id));
                case "/approve" -> sagas.approve(Saga.of(id));
                default -> response.setStatus(HttpServletResponse.SC_NOT_FOUND);
            }
        } catch (SQLException | RuntimeException e) {
            response.setStatus(HttpServletResponse.SC_CONFLICT);
            response.getWriter().print(e);
        }
    }
}
