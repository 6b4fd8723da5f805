package io.mpreg.sessions;

import io.mpreg.api.spi.Advice;
import io.mpreg.api.spi.SessionPuts;
import io.mpreg.client.ErrorWatch;
import jakarta.servlet.DispatcherType;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpSession;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.List;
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

    /** The attribute with the {@link SessionPuts} of all dispatches of a request. */
    private static final String PUTS = "io.mpreg.sessions.puts";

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

    /**
     * Writes the session in the middle of a request. Liberty then forgets which attributes the
     * request has touched, so they are read again: the application may still change them.
     */
    @Override
    public void run() {
        last();
        touch(puts().keys());
    }

    private void touch(List<String> keys) {
        HttpSession session = session();
        if (session != null) {
            try {
                String prefix = session.getId() + ".";
                for (String key : keys) {
                    if (key.startsWith(prefix)) {
                        session.getAttribute(key.substring(prefix.length()));
                    }
                }
            } catch (IllegalStateException e) {
                LOG.log(System.Logger.Level.DEBUG, "another request has ended the session", e);
            }
        }
    }

    /** Writes the session at the end of a request. */
    void last() {
        HttpSession session = session();
        if (session != null && !isReportingFailure()) {
            puts().during(() -> write(session));
        }
    }

    private SessionPuts puts() {
        if (request.getAttribute(PUTS) instanceof SessionPuts known) {
            return known;
        }
        SessionPuts puts = new SessionPuts();
        request.setAttribute(PUTS, puts);
        return puts;
    }

    private void write(HttpSession session) {
        Method sync = SYNC.get(session.getClass()).orElse(null);
        if (sync == null) {
            Advice.warn(
                    "sessions of "
                            + session.getClass().getName()
                            + " have no sync(), so they are stored only after the response; see docs/reference/platforms.md");
            return;
        }
        Throwable failure;
        try (ErrorWatch errors = ErrorWatch.begin()) {
            try {
                sync.invoke(session);
            } finally {
                puts().flush();
            }
            failure = errors.first().orElse(null);
        } catch (InvocationTargetException e) {
            failure = e.getCause();
        } catch (RuntimeException e) {
            failure = e;
        } catch (IllegalAccessException e) {
            throw new LinkageError("this server does not let a session be written", e);
        }
        // Another request of the user may just have ended the session.
        if (failure != null && session() != null) {
            // Liberty took these puts for done. A read makes it repeat them with its next write;
            // setAttribute would also tell the application that their values are unbound.
            touch(puts().failed());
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
