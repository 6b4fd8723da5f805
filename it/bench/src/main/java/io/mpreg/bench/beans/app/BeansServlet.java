package io.mpreg.bench.beans.app;

import jakarta.annotation.Resource;
import jakarta.enterprise.concurrent.ManagedThreadFactory;
import jakarta.enterprise.inject.spi.CDI;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.time.Duration;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;

/** The commands of the benchmark's process. Each answers with numbers, or with its failure. */
@WebServlet("/*")
public class BeansServlet extends HttpServlet {

    private static final long serialVersionUID = 1L;

    @Resource transient ManagedThreadFactory threads;

    @Override
    protected void doPost(HttpServletRequest request, HttpServletResponse response)
            throws IOException {
        response.setContentType("text/plain");
        try {
            String numbers =
                    DoubleStream.of(answer(request))
                            .mapToObj(Double::toString)
                            .collect(Collectors.joining(" "));
            response.getWriter().print(numbers);
        } catch (Exception e) {
            response.setStatus(HttpServletResponse.SC_INTERNAL_SERVER_ERROR);
            e.printStackTrace(response.getWriter());
        }
    }

    private double[] answer(HttpServletRequest request) throws Exception {
        String type = request.getParameter("transport");
        Transport transport =
                CDI.current().select(Class.forName(type).asSubclass(Transport.class)).get();
        return switch (request.getPathInfo()) {
            case "/start" -> {
                transport.start(Boolean.parseBoolean(request.getParameter("receiver")));
                yield new double[] {1};
            }
            case "/ready" -> new double[] {transport.isReady() ? 1 : 0};
            case "/latencies" -> ArrivedOrders.LATENCIES.take();
            case "/turn" ->
                    new Turn(
                                    transport,
                                    Part.valueOf(request.getParameter("part")),
                                    Turn.Pace.valueOf(request.getParameter("pace")),
                                    Double.parseDouble(request.getParameter("rate")),
                                    Duration.ofMillis(Long.parseLong(request.getParameter("ms"))))
                            .run(Integer.parseInt(request.getParameter("senders")), threads);
            default -> throw new IllegalArgumentException(request.getPathInfo());
        };
    }
}
