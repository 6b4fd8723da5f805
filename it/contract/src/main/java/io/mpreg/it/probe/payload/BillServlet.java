package io.mpreg.it.probe.payload;

import io.mpreg.api.MpregClient;
import jakarta.inject.Inject;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.time.YearMonth;

/** Sends a bill to the cashier twice in a row, and answers with the JSON that comes back. */
@WebServlet("/bill")
public class BillServlet extends HttpServlet {
    private static final long serialVersionUID = 1L;

    @Inject transient MpregClient mpreg;

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response)
            throws IOException {
        Cashier.Bill sent =
                new Cashier.Bill(
                        new Cashier.Cash(), new Cashier.Card(() -> "t", YearMonth.of(2030, 4)));
        Cashier.Bill back = mpreg.rpc().call("cashier.echo", sent).as(Cashier.Bill.class);
        response.setContentType("text/plain");
        response.getWriter().write(mpreg.rpc().call("cashier.echo", back).payload().text());
    }
}
