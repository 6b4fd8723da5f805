package io.mpreg.adapters.load;

import jakarta.annotation.Resource;
import jakarta.enterprise.concurrent.ManagedScheduledExecutorService;
import jakarta.inject.Inject;
import jakarta.servlet.ServletException;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/** The steps of the test: {@code start} and {@code stop} the load, and list its {@code faults}. */
@WebServlet("/steps")
public class LoadServlet extends HttpServlet {

    private static final long serialVersionUID = 1L;
    private static final long PACE_MS = 20;

    @Inject transient Flows flows;
    @Resource transient ManagedScheduledExecutorService timer;

    private transient volatile Future<?> load;

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response)
            throws IOException, ServletException {
        switch (request.getParameter("name")) {
            case "start" -> start();
            case "stop" -> load.cancel(false);
            default -> response.getWriter().print(faults());
        }
    }

    private void start() {
        Runnable send = () -> flows.all().values().forEach(Flow::send);
        load = timer.scheduleWithFixedDelay(send, 0, PACE_MS, TimeUnit.MILLISECONDS);
    }

    private Map<String, String> faults() throws ServletException {
        Map<String, String> faults = new TreeMap<>();
        try {
            for (Map.Entry<String, Flow> flow : flows.all().entrySet()) {
                flow.getValue().awaitProgress().ifPresent(why -> faults.put(flow.getKey(), why));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ServletException(e);
        }
        return faults;
    }
}
