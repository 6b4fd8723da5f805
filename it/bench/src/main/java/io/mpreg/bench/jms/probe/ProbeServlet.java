package io.mpreg.bench.jms.probe;

import jakarta.annotation.Resource;
import jakarta.enterprise.concurrent.ManagedThreadFactory;
import jakarta.jms.ConnectionFactory;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import javax.naming.InitialContext;
import javax.naming.NamingException;

/** A servlet that makes one measurement for a request, and answers with numbers or the failure. */
@SuppressWarnings("BanJNDI") // the names come from the deployment descriptor and the benchmark
public abstract class ProbeServlet extends HttpServlet {

    private static final long serialVersionUID = 1L;

    @Resource transient ManagedThreadFactory threads;

    /** Returns the numbers, with blanks between them. */
    abstract String measure(HttpServletRequest request) throws Exception;

    @Override
    protected void doPost(HttpServletRequest request, HttpServletResponse response)
            throws IOException {
        response.setContentType("text/plain");
        try {
            String numbers = measure(request);
            response.getWriter().print(numbers);
        } catch (Exception e) {
            response.setStatus(HttpServletResponse.SC_INTERNAL_SERVER_ERROR);
            e.printStackTrace(response.getWriter());
        }
    }

    final ConnectionFactory factory() throws NamingException {
        return InitialContext.doLookup(getServletContext().getInitParameter("factory"));
    }

    final <T> T destination(Class<T> type, HttpServletRequest request, String parameter)
            throws NamingException {
        String folder = getServletContext().getInitParameter("destinations");
        return type.cast(InitialContext.doLookup(folder + request.getParameter(parameter)));
    }

    /** Runs a task on a thread of its own, so that no pool limits the load. */
    final <T> Future<T> begin(Callable<T> task) {
        FutureTask<T> future = new FutureTask<>(task);
        threads.newThread(future).start();
        return future;
    }

    static int number(HttpServletRequest request, String parameter) {
        return Integer.parseInt(request.getParameter(parameter));
    }

    static long nanos(HttpServletRequest request) {
        return TimeUnit.MILLISECONDS.toNanos(number(request, "ms"));
    }
}
