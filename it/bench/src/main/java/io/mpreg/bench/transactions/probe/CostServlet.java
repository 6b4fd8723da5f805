package io.mpreg.bench.transactions.probe;

import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.transaction.UserTransaction;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.util.Collections;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import javax.naming.InitialContext;
import javax.sql.DataSource;

/**
 * A loop of JTA transactions that each insert one row and send one durable message. The response is
 * the rate per second.
 *
 * <p>The clock stops when all messages are in their queue, so work after the commit counts.
 */
@SuppressWarnings("BanJNDI") // the names are constants, or come from the deployment descriptor
public abstract class CostServlet extends HttpServlet {

    private static final long serialVersionUID = 1L;

    /** Sends a message in the current transaction. */
    protected abstract void send(byte[] payload) throws Exception;

    /** Waits until the queue holds all committed messages. */
    protected abstract void awaitArrival(long messages) throws InterruptedException;

    /** Empties the queue, and returns the number of its messages. */
    protected abstract long drain(long expected) throws Exception;

    @Override
    protected void doPost(HttpServletRequest request, HttpServletResponse response)
            throws ServletException {
        try {
            DataSource database = InitialContext.doLookup(getInitParameter("data-source"));
            ExecutorService executor =
                    InitialContext.doLookup("java:comp/DefaultManagedExecutorService");
            int threads = Integer.parseInt(request.getParameter("threads"));
            byte[] payload = new byte[Integer.parseInt(request.getParameter("bytes"))];
            ThreadLocalRandom.current().nextBytes(payload);

            long start = System.nanoTime();
            long end =
                    start
                            + TimeUnit.MILLISECONDS.toNanos(
                                    Long.parseLong(request.getParameter("ms")));
            Callable<Long> loop = () -> commitUntil(end, database, payload);
            long committed = 0;
            for (Future<Long> count : executor.invokeAll(Collections.nCopies(threads, loop))) {
                committed += count.get();
            }
            awaitArrival(committed);
            double seconds = (System.nanoTime() - start) / 1e9;

            long arrived = drain(committed);
            if (arrived != committed) {
                throw new IllegalStateException(
                        committed + " commits, but " + arrived + " messages");
            }
            response.getWriter().print(committed / seconds);
        } catch (Exception e) {
            throw new ServletException(e);
        }
    }

    private long commitUntil(long end, DataSource database, byte[] payload) throws Exception {
        UserTransaction transaction = InitialContext.doLookup("java:comp/UserTransaction");
        long committed = 0;
        do {
            transaction.begin();
            try (Connection connection = database.getConnection();
                    PreparedStatement insert =
                            connection.prepareStatement("INSERT INTO cost VALUES (?)")) {
                insert.setLong(1, committed);
                insert.executeUpdate();
                send(payload);
            } catch (Exception e) {
                transaction.rollback();
                throw e;
            }
            transaction.commit();
            committed++;
        } while (System.nanoTime() - end < 0);
        return committed;
    }
}
