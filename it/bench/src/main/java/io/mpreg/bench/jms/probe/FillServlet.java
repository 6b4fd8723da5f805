package io.mpreg.bench.jms.probe;

import jakarta.annotation.Resource;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSProducer;
import jakarta.jms.Queue;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.transaction.UserTransaction;

/** Fills a queue with messages that are numbered from 0, and answers with their count. */
@WebServlet("/fill")
public class FillServlet extends ProbeServlet {

    private static final long serialVersionUID = 1L;
    private static final int BATCH = 500;

    @Resource transient UserTransaction transaction;

    @Override
    String measure(HttpServletRequest request) throws Exception {
        ConnectionFactory factory = factory();
        Queue queue = destination(Queue.class, request, "queue");
        int messages = number(request, "messages");
        long sent = 0;
        while (sent < messages) {
            transaction.begin();
            try (JMSContext jms = factory.createContext()) {
                JMSProducer producer = jms.createProducer();
                do {
                    SelectorServlet.send(producer, queue, sent++);
                } while (sent < messages && sent % BATCH != 0);
            } catch (RuntimeException e) {
                transaction.rollback();
                throw e;
            }
            transaction.commit();
        }
        return Long.toString(sent);
    }
}
