package io.mpreg.adapters.httpsession;

import jakarta.servlet.AsyncContext;
import jakarta.servlet.DispatcherType;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletOutputStream;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpSession;
import java.io.IOException;
import java.io.UncheckedIOException;

/** An application that knows nothing of MPREG. It answers with its counter and its basket. */
@WebServlet(value = "/*", asyncSupported = true)
public class ShopServlet extends HttpServlet {
    private static final long serialVersionUID = 1;

    /** More than a node with a small heap has for sessions. */
    private static final int HUGE = 12 << 20;

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response)
            throws IOException, ServletException {
        if (request.getDispatcherType() == DispatcherType.REQUEST
                && request.getPathInfo().equals("/forward")) {
            request.getRequestDispatcher("/visit").forward(request, response);
        } else if (request.getPathInfo().equals("/async")) {
            AsyncContext later = request.startAsync();
            later.start(
                    () -> {
                        try {
                            visit(request, response);
                        } catch (IOException e) {
                            throw new UncheckedIOException(e);
                        }
                        later.complete();
                    });
        } else if (request.getParameter("late") != null) {
            Basket basket = (Basket) request.getSession().getAttribute("basket");
            visit(request, response);
            basket.items++;
        } else if (request.getPathInfo().equals("/items")) {
            response.getWriter()
                    .print(((Basket) request.getSession().getAttribute("basket")).items);
        } else {
            visit(request, response);
        }
    }

    private static void visit(HttpServletRequest request, HttpServletResponse response)
            throws IOException {
        HttpSession session = request.getSession();
        if (session.isNew()) {
            session.setAttribute("visits", 0);
            session.setAttribute("basket", new Basket());
        }
        int visits = (Integer) session.getAttribute("visits") + 1;
        session.setAttribute("visits", visits);
        Basket basket = (Basket) session.getAttribute("basket");
        basket.items += 10;
        basket.slow = request.getParameter("slow") != null;
        if (request.getParameter("huge") != null) {
            session.setAttribute("scan", new byte[HUGE]);
        } else if (request.getParameter("small") != null) {
            session.setAttribute("scan", new byte[1]);
        }
        String answer = visits + " " + basket.items;
        switch (request.getPathInfo()) {
            case "/leave" -> session.invalidate();
            case "/glance" -> session.setMaxInactiveInterval(1);
            case "/crash" -> basket.fatal = true;
            case "/length" -> response.setContentLength(answer.length());
            case "/page" -> response.getWriter().println(" ".repeat(100_000));
            case "/redirect" -> {
                response.sendRedirect("visit");
                return;
            }
            case "/stream" -> {
                try (ServletOutputStream out = response.getOutputStream()) {
                    out.print(answer);
                }
                return;
            }
            default -> {}
        }
        response.getWriter().print(answer);
        if (request.getPathInfo().equals("/close")) {
            response.getWriter().close();
        } else if (request.getPathInfo().equals("/flush")) {
            response.getWriter().flush();
        }
    }
}
