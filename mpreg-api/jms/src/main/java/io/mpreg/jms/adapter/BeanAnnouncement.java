package io.mpreg.jms.adapter;

import io.mpreg.api.MpregClient;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregTimeoutException;
import io.mpreg.api.MpregUnavailableException;
import io.mpreg.api.spi.ApplicationDeclarer;
import io.mpreg.api.spi.ServerRuntime;
import io.mpreg.jms.link.ConnectionThreads;
import io.mpreg.jms.link.NodeLink;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The statement to a node that the beans of an application run with some queues and no others. It
 * has a client of its own, because it lasts as long as that client.
 *
 * <p>A server activates beans one by one, and does not say which is the last. A part of the list
 * would make orphans of the rest, so the statement waits until no bean has come for a while.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class BeanAnnouncement {

    private static final System.Logger LOG = System.getLogger(BeanAnnouncement.class.getName());

    /** The time without a further bean, and the pause between the looks for a new node. */
    private static final Duration QUIET = Duration.ofSeconds(30);

    /** The pause after a refusal, each of which the node may record. */
    private static final Duration AFTER_REFUSAL = Duration.ofMinutes(10);

    private record Statement(long version, NodeLink link, MpregClient client, Runnable withdraw) {
        void close() {
            withdraw.run();
            link.close();
        }
    }

    private final String application;
    private final String identity;
    private final Login login;
    private final ConnectionThreads threads;

    // Changed under the lock of this. Each new list and the close count the version up.
    private volatile @Nullable Statement made;
    private long version;
    private Runnable cancelTimer = () -> {};

    BeanAnnouncement(String application, String identity, Login login, ConnectionThreads threads) {
        this.application = application;
        this.identity = identity;
        this.login = login;
        this.threads = threads;
    }

    synchronized void replace(Set<String> queues) {
        cancelTimer.run();
        lookAfter(
                QUIET, ++version, queues.stream().map(queue -> "group " + queue).sorted().toList());
    }

    private synchronized void lookAfter(Duration pause, long of, List<String> receivers) {
        if (of == version) {
            cancelTimer = threads.after(pause, () -> threads.execute(() -> look(of, receivers)));
        }
    }

    @SuppressWarnings("ReferenceEquality") // the same instance
    private void look(long of, List<String> receivers) {
        Duration pause = QUIET;
        try {
            Statement last = made;
            if ((last == null || last.version != of || last.link.client() != last.client)
                    && !ServerRuntime.isStarting(application)) {
                close(exchange(declare(of, receivers)));
            }
        } catch (MpregUnavailableException | MpregTimeoutException away) {
            // The beans report an absent node themselves.
        } catch (MpregException e) {
            pause = AFTER_REFUSAL;
            LOG.log(
                    System.Logger.Level.WARNING,
                    "the node has refused the list of durable receivers of application ''{0}'': {1} {2}",
                    application,
                    e.code().id(),
                    e.getMessage());
        } finally {
            lookAfter(pause, of, receivers);
        }
    }

    private Statement declare(long of, List<String> receivers) {
        NodeLink link = login.connect(threads);
        try {
            MpregClient client = link.client();
            // The annotated methods of the application start and stop at other times than its
            // beans.
            return new Statement(
                    of,
                    link,
                    client,
                    ((ApplicationDeclarer) client.schedules())
                            .declareReceivers("beans of " + identity, receivers));
        } catch (RuntimeException e) {
            link.close();
            throw e;
        }
    }

    /** Keeps a statement unless it is outdated, and returns the one that is left over. */
    private synchronized @Nullable Statement exchange(Statement next) {
        if (next.version != version) {
            return next;
        }
        Statement last = made;
        made = next;
        return last;
    }

    void close() {
        Statement last;
        synchronized (this) {
            version++;
            cancelTimer.run();
            last = made;
            made = null;
        }
        close(last);
    }

    private static void close(@Nullable Statement statement) {
        if (statement != null) {
            statement.close();
        }
    }
}
