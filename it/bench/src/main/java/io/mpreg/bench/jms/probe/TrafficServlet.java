package io.mpreg.bench.jms.probe;

import jakarta.jms.ConnectionFactory;
import jakarta.jms.DeliveryMode;
import jakarta.jms.Destination;
import jakarta.jms.JMSContext;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServletRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;

/**
 * Sends to message-driven beans for a time. Answers with the number of messages, and the seconds
 * until the last one was handled.
 */
@WebServlet("/traffic")
public class TrafficServlet extends ProbeServlet {

    private static final long serialVersionUID = 1L;

    @Override
    String measure(HttpServletRequest request) throws Exception {
        ConnectionFactory factory = factory();
        Destination destination = destination(Destination.class, request, "to");
        int receivers = number(request, "receivers");
        int mode =
                Boolean.parseBoolean(request.getParameter("persistent"))
                        ? DeliveryMode.PERSISTENT
                        : DeliveryMode.NON_PERSISTENT;
        String text = "x".repeat(number(request, "bytes"));

        long start = System.nanoTime();
        long end = start + nanos(request);
        Callable<Long> sender =
                () -> {
                    long sent = 0;
                    do {
                        long number = Backlog.SHARED.add(receivers);
                        // A context from the pool for each send, as in a request of an application.
                        try (JMSContext jms = factory.createContext()) {
                            jms.createProducer()
                                    .setDeliveryMode(mode)
                                    .setProperty(Backlog.NUMBER, number)
                                    .send(destination, text);
                        }
                        sent++;
                    } while (System.nanoTime() - end < 0);
                    return sent;
                };
        List<Future<Long>> senders = new ArrayList<>();
        for (int i = number(request, "senders"); i > 0; i--) {
            senders.add(begin(sender));
        }
        long sent = 0;
        for (Future<Long> count : senders) {
            sent += count.get();
        }
        Backlog.SHARED.awaitEmpty();
        return sent + " " + (System.nanoTime() - start) / 1e9;
    }
}
