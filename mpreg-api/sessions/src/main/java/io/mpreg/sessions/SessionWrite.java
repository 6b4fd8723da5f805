package io.mpreg.sessions;

import io.mpreg.client.ErrorWatch;
import jakarta.servlet.DispatcherType;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpSession;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The write of a request's session to its cache, by Liberty's {@code IBMSession.sync()}. That
 * interface is in no Maven artifact for Jakarta EE 10, so it is called by name. A write that fails
 * throws, and makes the response an error.
 *
 * <p><b>Threads.</b> For the thread that works on the request.
 */
record SessionWrite(HttpServletRequest request, HttpServletResponse response) implements Runnable {
    /** The attribute of a request that has failed for its session. Its error page must not. */
    private static final String FAILED = "io.mpreg.sessions.failed";

    private static final System.Logger LOG = System.getLogger(SessionWrite.class.getName());

    private static final ClassValue<Optional<Method>> SYNC =
            new ClassValue<>() {
                @Override
                protected Optional<Method> computeValue(Class<?> type) {
                    return Stream.of(type.getMethods())
                            .filter(
                                    one ->
                                            one.getName().equals("sync")
                                                    && one.getParameterCount() == 0)
                            .findFirst();
                }
            };

    @Override
    public void run() {
        HttpSession session = session();
        Method sync = session == null ? null : SYNC.get(session.getClass()).orElse(null);
        if (sync == null || isReportingFailure()) {
            return;
        }
        Throwable failure;
        try (ErrorWatch errors = ErrorWatch.begin()) {
            sync.invoke(session);
            failure = errors.first().orElse(null);
        } catch (InvocationTargetException e) {
            failure = e.getCause();
        } catch (IllegalAccessException e) {
            throw new LinkageError("this server does not let a session be written", e);
        }
        // Another request of the user may just have ended the session.
        if (failure != null && session() != null) {
            throw fail(failure);
        }
    }

    private boolean isReportingFailure() {
        return request.getDispatcherType() == DispatcherType.ERROR
                && request.getAttribute(FAILED) != null;
    }

    /* The status is set here, because a framework may swallow the exception. */
    private IllegalStateException fail(Throwable cause) {
        request.setAttribute(FAILED, true);
        if (!response.isCommitted()) {
            response.reset();
            response.setStatus(HttpServletResponse.SC_INTERNAL_SERVER_ERROR);
        }
        return new IllegalStateException(
                "the HTTP session was not stored: " + cause.getMessage(), cause);
    }

    private @Nullable HttpSession session() {
        try {
            return request.getSession(false);
        } catch (RuntimeException e) {
            // Liberty refuses the session of another user, so the request has not changed it.
            LOG.log(System.Logger.Level.DEBUG, "the request has no session to write", e);
            return null;
        }
    }
}
