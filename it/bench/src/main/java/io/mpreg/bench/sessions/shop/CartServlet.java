package io.mpreg.bench.sessions.shop;

import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpSession;
import java.io.IOException;
import java.util.List;

/**
 * A cart of about 1 KiB in the session, beside four small attributes that each request reads.
 * {@code POST} changes it, and {@code DELETE} ends the session; both answer with the number of
 * changes.
 */
public final class CartServlet extends HttpServlet {

    private static final long serialVersionUID = 1L;

    private static final String CART = "cart";
    private static final List<String> OTHERS = List.of("user", "locale", "token", "history");
    private static final String ARTICLES = ":" + "0123456789".repeat(100);

    @Override
    protected void doPost(HttpServletRequest request, HttpServletResponse response)
            throws IOException {
        HttpSession session = request.getSession();
        for (String name : OTHERS) {
            if (session.getAttribute(name) == null) {
                session.setAttribute(name, name.repeat(20));
            }
        }
        long changes = changes(session) + 1;
        session.setAttribute(CART, changes + ARTICLES);
        answer(response, changes);
    }

    @Override
    protected void doDelete(HttpServletRequest request, HttpServletResponse response)
            throws IOException {
        HttpSession session = request.getSession();
        long changes = changes(session);
        session.invalidate();
        answer(response, changes);
    }

    private static long changes(HttpSession session) {
        return session.getAttribute(CART) instanceof String cart && cart.endsWith(ARTICLES)
                ? Long.parseLong(cart, 0, cart.length() - ARTICLES.length(), 10)
                : 0;
    }

    private static void answer(HttpServletResponse response, long changes) throws IOException {
        response.setContentType("text/plain");
        response.getWriter().print(changes + "\n");
    }
}
