package io.mpreg.bench.jcache.probe;

import static java.util.Objects.requireNonNull;

import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.net.MalformedURLException;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;
import javax.cache.CacheManager;
import javax.cache.Caching;
import org.jspecify.annotations.Nullable;

/**
 * A servlet that takes one step of the workload for a request, and answers with numbers or the
 * failure. Its parameters {@code provider} and {@code uri} choose the cache manager, {@code jars}
 * has the URLs of a provider outside the archive, and the others are the manager's properties.
 */
public final class CacheServlet extends HttpServlet {

    private static final long serialVersionUID = 1L;

    // Threads of its own, so that the load leaves the server's pool to the providers.
    private final transient ExecutorService threads = Executors.newCachedThreadPool();

    private transient ClassLoader classes = CacheServlet.class.getClassLoader();
    private transient volatile @Nullable CacheManager manager;
    private transient volatile @Nullable CacheLoad load;

    @Override
    public void init() throws ServletException {
        if (getInitParameter("jars") == null) {
            return;
        }
        List<URL> jars = new ArrayList<>();
        try {
            for (String jar : getInitParameter("jars").lines().toList()) {
                jars.add(URI.create(jar).toURL());
            }
        } catch (MalformedURLException e) {
            throw new ServletException(e);
        }
        classes = new URLClassLoader(jars.toArray(URL[]::new), classes);
    }

    @Override
    protected void doPost(HttpServletRequest request, HttpServletResponse response)
            throws IOException {
        response.setContentType("text/plain");
        ClassLoader application = Thread.currentThread().getContextClassLoader();
        Thread.currentThread().setContextClassLoader(classes);
        try {
            String numbers = step(request);
            response.getWriter().print(numbers);
        } catch (Exception e) {
            response.setStatus(HttpServletResponse.SC_INTERNAL_SERVER_ERROR);
            e.printStackTrace(response.getWriter());
        } finally {
            Thread.currentThread().setContextClassLoader(application);
        }
    }

    private String step(HttpServletRequest request)
            throws InterruptedException, ExecutionException {
        String cache = request.getParameter("cache");
        switch (request.getPathInfo()) {
            case "/join" -> manager = join();
            case "/open" -> load = new CacheLoad(requireNonNull(manager));
            case "/fill" -> load().fill();
            case "/missing" -> {
                return Long.toString(load().missing());
            }
            case "/writes" -> {
                return Long.toString(load().writes(cache));
            }
            case "/run" -> {
                return run(
                        load().operation(cache),
                        Integer.parseInt(request.getParameter("threads")),
                        Long.parseLong(request.getParameter("ms")));
            }
            default -> throw new IllegalArgumentException("no step " + request.getPathInfo());
        }
        return "0";
    }

    private CacheLoad load() {
        return requireNonNull(load, "the caches are not open");
    }

    private CacheManager join() {
        Properties properties = new Properties();
        for (String name : Collections.list(getInitParameterNames())) {
            properties.setProperty(name, getInitParameter(name));
        }
        properties.remove("jars");
        String provider = (String) properties.remove("provider");
        String uri = (String) properties.remove("uri");
        return Caching.getCachingProvider(provider)
                .getCacheManager(uri == null ? null : URI.create(uri), null, properties);
    }

    /** Returns the number of operations, and their seconds. */
    private String run(IntConsumer operation, int count, long ms)
            throws InterruptedException, ExecutionException {
        long start = System.nanoTime();
        long end = start + TimeUnit.MILLISECONDS.toNanos(ms);
        List<Callable<Long>> tasks = new ArrayList<>();
        for (int thread = 0; thread < count; thread++) {
            int from = CacheLoad.BLOCKS * thread / count;
            int to = CacheLoad.BLOCKS * (thread + 1) / count;
            tasks.add(() -> repeat(operation, from, to, end));
        }
        long operations = 0;
        for (Future<Long> task : threads.invokeAll(tasks)) {
            operations += task.get();
        }
        return operations + " " + (System.nanoTime() - start) / 1e9;
    }

    private static long repeat(IntConsumer operation, int from, int to, long end) {
        long operations = 0;
        int block = from;
        do {
            operation.accept(block * CacheLoad.BLOCK);
            operations += CacheLoad.BLOCK;
            block = block + 1 < to ? block + 1 : from;
        } while (System.nanoTime() - end < 0);
        return operations;
    }

    @Override
    public void destroy() {
        threads.shutdown();
    }
}
