package io.mpreg.bench.httpsession;

import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpSession;
import java.io.IOException;

/** An application that knows nothing of MPREG. It answers with its counter and its basket. */
@WebServlet("/*")
public class ShopServlet extends HttpServlet {
    private static final long serialVersionUID = 1;

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response)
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
        switch (request.getPathInfo()) {
            case "/leave" -> session.invalidate();
            case "/glance" -> session.setMaxInactiveInterval(1);
            case "/crash" -> basket.fatal = true;
            default -> {}
        }
        response.getWriter().print(visits + " " + basket.items);
    }
}
