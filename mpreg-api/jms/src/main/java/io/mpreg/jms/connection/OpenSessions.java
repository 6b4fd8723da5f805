package io.mpreg.jms.connection;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.jms.error.JmsAction;
import io.mpreg.jms.error.JmsErrors;
import io.mpreg.jms.link.ConnectionScope;
import io.mpreg.jms.link.ExceptionReports;
import io.mpreg.jms.link.Waits;
import io.mpreg.jms.session.MpregSession.Domain;
import io.mpreg.jms.session.MpregXaSession;
import io.mpreg.jms.session.SessionState;
import io.mpreg.jms.source.Sources;
import io.mpreg.jms.work.BranchResource;
import io.mpreg.jms.work.BranchWork;
import io.mpreg.jms.work.SessionWork;
import jakarta.jms.JMSException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The life of a connection: its client id, its sessions, and their start, stop and end.
 *
 * <p><b>Threads.</b> Thread-safe. Nobody waits for a listener in its monitor, because listeners
 * call the connection.
 */
public final class OpenSessions {

    private final ConnectionScope scope;
    private final Modes modes;

    /** The client id that an administrator has given to many connections; none claims it. */
    private final @Nullable String commonId;

    private final Object closing = new Object();

    // Guarded by this.
    private final Set<SessionState> sessions = new LinkedHashSet<>();
    private final List<BranchWork> branches = new ArrayList<>();
    private @Nullable ClientIdClaim claim;
    private @Nullable Sources sources;
    private boolean started;
    private boolean closed;

    private OpenSessions(ConnectionScope scope, Modes modes, @Nullable String commonId) {
        this.scope = scope;
        this.modes = modes;
        this.commonId = commonId;
    }

    /** The work of a new session. */
    public interface Modes {
        SessionWork of(ConnectionScope scope, int mode) throws JMSException;
    }

    /** Begins a connection of an application server. The scope ends with it. */
    public static OpenSessions managed(ConnectionScope scope, Modes modes) {
        scope.link().onLoss(() -> scope.reports().report(lostLink()));
        return new OpenSessions(scope, modes, scope.options().clientId());
    }

    /** Begins a connection. The scope ends with it, also if this fails. */
    public static OpenSessions on(ConnectionScope scope) throws JMSException {
        OpenSessions connection = new OpenSessions(scope, SessionWork::of, null);
        scope.link().onLoss(() -> scope.reports().report(lostLink()));
        try {
            if (scope.options().clientId() != null) {
                connection.identify(scope.options().clientId());
            }
            return connection;
        } catch (JMSException | RuntimeException e) {
            connection.close();
            throw e;
        }
    }

    private static MpregException lostLink() {
        return MpregException.of(
                ErrorCode.UNAVAILABLE,
                "the connection to the node was lost, and is being opened again; messages that"
                        + " were not acknowledged come again");
    }

    synchronized void checkOpen() throws JMSException {
        if (closed) {
            throw JmsErrors.illegalState("the connection is closed; create another");
        }
    }

    ExceptionReports reports() throws JMSException {
        checkOpen();
        return scope.reports();
    }

    synchronized @Nullable String clientId() throws JMSException {
        checkOpen();
        return claim == null ? commonId : claim.id();
    }

    synchronized void identify(@Nullable String id) throws JMSException {
        checkOpen();
        if (clientId() != null || sources != null) {
            throw JmsErrors.illegalState(
                    "the connection has a client id, or is in use; set the id once, right after"
                            + " its creation");
        }
        claim = ClientIdClaim.of(scope, id);
    }

    /* The first use fixes the client id. */
    private synchronized Sources use() throws JMSException {
        checkOpen();
        if (sources == null) {
            sources = new Sources(scope, Objects.requireNonNullElse(clientId(), ""));
        }
        return sources;
    }

    SessionState open(int mode) throws JMSException {
        return open(modes.of(scope, mode));
    }

    synchronized MpregXaSession openXa(Domain domain) throws JMSException {
        BranchWork work = new BranchWork(scope);
        SessionState session = open(work);
        branches.removeIf(BranchWork::isOver);
        branches.add(work);
        return new MpregXaSession(session, domain, new BranchResource(scope, work, false));
    }

    private synchronized SessionState open(SessionWork work) throws JMSException {
        SessionState session = new SessionState(scope, use(), work, this::ended);
        sessions.add(session);
        session.inbox().started(started);
        return session;
    }

    private synchronized void ended(SessionState session) {
        sessions.remove(session);
    }

    private synchronized List<SessionState> all() {
        return List.copyOf(sessions);
    }

    void start() throws JMSException {
        deliver(true);
    }

    void stop() throws JMSException {
        for (SessionState session : all()) {
            session.refuseMessageListener("stop its connection");
        }
        deliver(false);
        all().forEach(session -> session.inbox().awaitListener());
    }

    private synchronized void deliver(boolean value) throws JMSException {
        use();
        started = value;
        sessions.forEach(session -> session.inbox().started(value));
    }

    /** Closes the connection. Its listeners may use it until they return. */
    void close() throws JMSException {
        for (SessionState session : all()) {
            session.refuseMessageListener("close its connection");
            session.refuseCompletionListener("close its connection");
        }
        synchronized (closing) {
            all().forEach(session -> session.inbox().endDeliveries());
            all().forEach(session -> session.inbox().awaitListener());
            synchronized (this) {
                if (closed) {
                    return;
                }
                closed = true;
            }
            List<JmsAction> steps = new ArrayList<>();
            all().forEach(session -> steps.add(session::close));
            steps.add(this::release);
            Waits.each(steps);
        }
    }

    /* The client id goes last, so that its next holder finds the subscriptions free. */
    private void release() throws JMSException {
        List<JmsAction> steps = new ArrayList<>();
        synchronized (this) {
            branches.forEach(work -> steps.add(work::abandon));
            if (sources != null) {
                steps.add(sources.temporaries()::close);
            }
            if (claim != null) {
                steps.add(claim::close);
            }
        }
        scope.reports().close();
        try {
            Waits.each(steps);
        } finally {
            scope.link().close();
            scope.threads().close();
        }
    }
}
