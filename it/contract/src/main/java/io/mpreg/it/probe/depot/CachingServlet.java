package io.mpreg.it.probe.depot;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.transaction.Transactional;

/** Counts a scan with a plain read, in the method's own transaction or in its caller's. */
@WebServlet({"/own", "/joined"})
public class CachingServlet extends HttpServlet {
    private static final long serialVersionUID = 1L;

    @Inject transient CachingDepot depot;
    @Inject transient Caller caller;

    /** A bean with a transaction. */
    @ApplicationScoped
    public static class Caller {
        @Inject CachingDepot depot;

        @Transactional
        public void count(String id) {
            depot.count(id);
        }
    }

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) {
        String id = request.getParameter("id");
        if (request.getServletPath().equals("/own")) {
            depot.count(id);
        } else {
            caller.count(id);
        }
    }
}
