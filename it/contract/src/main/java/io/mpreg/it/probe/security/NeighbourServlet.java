package io.mpreg.it.probe.security;

import jakarta.inject.Inject;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;

/** A page that knows nothing of MPREG. */
@WebServlet("/page")
public class NeighbourServlet extends HttpServlet {
    private static final long serialVersionUID = 1L;

    @Inject transient NeighbourEjb bean;

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response)
            throws IOException {
        response.getWriter().print(bean.greeting());
    }
}
