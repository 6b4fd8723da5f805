package io.mpreg.jms.session;

import io.mpreg.jms.error.JmsErrors;
import io.mpreg.jms.feed.Inbox;
import io.mpreg.jms.link.ConnectionScope;
import io.mpreg.jms.source.Sources;
import io.mpreg.jms.work.SessionWork;
import jakarta.jms.JMSException;
import java.util.function.Consumer;

/**
 * The parts of a session that its producers and consumers share, and the order in which they end.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class SessionState {

    final ConnectionScope scope;
    final Sources sources;
    final SessionWork work;
    final Inbox inbox;
    final AsyncSends asyncSends;
    final Sender sender;

    private final Consumer<SessionState> onClose;
    private final Object closing = new Object();
    private volatile boolean closed;

    /**
     * Creates a session that delivers nothing until it is started.
     *
     * @param onClose learns of its end
     */
    public SessionState(
            ConnectionScope scope,
            Sources sources,
            SessionWork work,
            Consumer<SessionState> onClose) {
        this.scope = scope;
        this.sources = sources;
        this.work = work;
        this.onClose = onClose;
        this.inbox = new Inbox(scope, work);
        this.asyncSends = new AsyncSends(scope.threads());
        this.sender = new Sender(scope, sources, work, asyncSends);
    }

    public Inbox inbox() {
        return inbox;
    }

    void checkOpen() throws JMSException {
        if (closed) {
            throw JmsErrors.illegalState("the session is closed; create another");
        }
    }

    /** Refuses a call that would wait for the message listener that makes it. */
    public void refuseMessageListener(String what) throws JMSException {
        if (inbox.isListening()) {
            throw JmsErrors.illegalState(
                    "a message listener cannot " + what + "; do that on another thread");
        }
    }

    /** Refuses a call that would wait for the completion listener that makes it. */
    public void refuseCompletionListener(String what) throws JMSException {
        if (asyncSends.isCompleting()) {
            throw JmsErrors.illegalState(
                    "a completion listener cannot " + what + "; do that on another thread");
        }
    }

    /** Waits for the asynchronous sends and their listeners. */
    void awaitSends(String what) throws JMSException {
        refuseCompletionListener(what);
        asyncSends.awaitCompleted();
    }

    /** Closes the session. Its listeners may use it until they return. */
    public void close() throws JMSException {
        refuseMessageListener("close its session");
        refuseCompletionListener("close its session");
        synchronized (closing) {
            if (closed) {
                return;
            }
            try {
                inbox.close();
                asyncSends.awaitCompleted();
            } finally {
                closed = true;
                work.close();
                onClose.accept(this);
            }
        }
    }
}
