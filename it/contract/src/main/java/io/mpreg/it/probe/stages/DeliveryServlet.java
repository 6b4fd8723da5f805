package io.mpreg.it.probe.stages;

import jakarta.inject.Inject;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Optional;

/** Starts the workflow of the parameter {@code order}, if given, and lists the calls so far. */
@WebServlet("/deliveries")
public class DeliveryServlet extends HttpServlet {

    private static final long serialVersionUID = 1L;

    @Inject transient DeliveryBean bean;

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response)
            throws IOException {
        Optional.ofNullable(request.getParameter("order")).ifPresent(bean::begin);
        response.setContentType("text/plain");
        response.getWriter().write(bean.calls());
    }
}
