package io.mpreg.it.probe.depot;

import jakarta.annotation.Resource;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.servlet.ServletException;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.transaction.UserTransaction;

/** Counts a scan, or two in a transaction of the caller that has read another table first. */
@WebServlet({"/once", "/twice"})
public class DepotServlet extends HttpServlet {
    private static final long serialVersionUID = 1L;

    @Inject transient Depot depot;
    @Resource transient UserTransaction transaction;
    @PersistenceContext transient EntityManager entities;

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response)
            throws ServletException {
        String id = request.getParameter("id");
        if (request.getServletPath().equals("/once")) {
            depot.count(id);
            return;
        }
        try {
            transaction.begin();
            entities.createNativeQuery("SELECT COUNT(*) FROM probe_rows").getSingleResult();
            depot.count(id);
            depot.count(id);
            transaction.commit();
        } catch (Exception e) {
            throw new ServletException(e);
        }
    }
}
