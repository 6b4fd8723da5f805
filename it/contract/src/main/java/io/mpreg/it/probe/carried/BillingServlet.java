package io.mpreg.it.probe.carried;

import io.mpreg.api.MpregClient;
import jakarta.inject.Inject;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Optional;
import org.slf4j.MDC;

/** Places an order of a tenant, or counts its invoices through a call. */
@WebServlet("/billing")
public class BillingServlet extends HttpServlet {
    private static final long serialVersionUID = 1L;

    @Inject transient Tenant tenant;
    @Inject transient Billing billing;
    @Inject transient MpregClient mpreg;

    /* SLF4J forgets what a thread puts into the context while another one initialises it. */
    @Override
    public void init() {
        MDC.clear();
    }

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response)
            throws IOException {
        tenant.set(Optional.of(request.getParameter("tenant")));
        String order = request.getParameter("order");
        if (order == null) {
            String count = mpreg.rpc().call("carried.count").as(String.class);
            response.getWriter().print(count + " of " + tenant.id().orElse("nobody"));
            return;
        }
        MDC.put("request", order);
        try {
            billing.place(order);
        } finally {
            MDC.remove("request");
        }
    }
}
