package io.mpreg.jms.session;

import io.mpreg.api.queue.WaitingMessage;
import io.mpreg.api.queue.pull.BrowsePage;
import io.mpreg.api.queue.pull.BrowseSpec;
import io.mpreg.jms.destination.Destinations;
import io.mpreg.jms.destination.MpregDestination;
import io.mpreg.jms.error.JmsErrors;
import io.mpreg.jms.message.IncomingMessages;
import io.mpreg.jms.message.MpregMessage;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.Queue;
import jakarta.jms.QueueBrowser;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Enumeration;
import java.util.NoSuchElementException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A browser, which reads the waiting messages of a queue page by page.
 *
 * <p><b>Threads.</b> One thread at a time, but for {@link #close}.
 */
final class MpregQueueBrowser implements QueueBrowser {

    private static final int PAGE = 100;

    private final SessionState session;
    private final Queue queue;
    private final MpregDestination destination;
    private final String selector;
    private final BrowseSpec spec;
    private volatile boolean closed;

    private MpregQueueBrowser(SessionState session, Queue queue, String selector)
            throws JMSException {
        this.session = session;
        this.queue = queue;
        this.destination = Destinations.of(queue);
        this.selector = selector;
        BrowseSpec due = BrowseSpec.of(destination.nativeName()).delayed(false).limit(PAGE);
        this.spec = selector.isEmpty() ? due : due.selector(selector);
    }

    /** Creates a browser, and has the node check its queue and its selector. */
    static MpregQueueBrowser open(SessionState session, Queue queue, String selector)
            throws JMSException {
        MpregQueueBrowser browser = new MpregQueueBrowser(session, queue, selector);
        session.sources.prepare(browser.destination);
        session.scope.queues().browse(browser.spec.limit(1));
        return browser;
    }

    private void checkOpen() throws JMSException {
        session.checkOpen();
        if (closed) {
            throw JmsErrors.illegalState("the browser is closed; create another");
        }
    }

    @Override
    public Queue getQueue() throws JMSException {
        checkOpen();
        return queue;
    }

    @Override
    public @Nullable String getMessageSelector() throws JMSException {
        checkOpen();
        return selector.isEmpty() ? null : selector;
    }

    @Override
    public Enumeration<Message> getEnumeration() throws JMSException {
        Pages pages = new Pages();
        JmsErrors.run(() -> pages.read(spec));
        return pages;
    }

    @Override
    public void close() {
        closed = true;
    }

    @SuppressWarnings("JdkObsolete") // the specification asks for it
    private final class Pages implements Enumeration<Message> {
        private final IncomingMessages messages =
                new IncomingMessages(session.scope.options().objectFilter());
        private final Deque<Message> page = new ArrayDeque<>();
        private Optional<String> next = Optional.empty();

        void read(BrowseSpec asked) throws JMSException {
            checkOpen();
            BrowsePage found = session.scope.queues().browse(asked);
            for (WaitingMessage waiting : found.messages()) {
                MpregMessage message = messages.of(waiting, destination);
                if (!message.isExpired(System.currentTimeMillis())) {
                    page.add(message);
                }
            }
            next = found.next();
        }

        @Override
        public boolean hasMoreElements() {
            while (page.isEmpty() && next.isPresent()) {
                JmsErrors.runUnchecked(() -> read(spec.after(next.orElseThrow())));
            }
            return !page.isEmpty();
        }

        @Override
        public Message nextElement() {
            if (!hasMoreElements()) {
                throw new NoSuchElementException("the queue has no further message");
            }
            return page.remove();
        }
    }
}
