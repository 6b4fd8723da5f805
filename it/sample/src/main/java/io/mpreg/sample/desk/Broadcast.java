package io.mpreg.sample.desk;

import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregClient;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregUnavailableException;
import io.mpreg.api.Ulid;
import io.mpreg.api.topic.Publication;
import jakarta.annotation.Resource;
import jakarta.enterprise.concurrent.ManagedExecutorService;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.BeforeDestroyed;
import jakarta.enterprise.context.Initialized;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/**
 * Publishes the earthquakes that the archive lacks, when the application has started. In a cluster
 * every desk does so, under the same message ids, so each earthquake is one message for all
 * subscribers.
 */
@ApplicationScoped
public class Broadcast {

    private static final Logger LOG = System.getLogger(Broadcast.class.getName());

    private static final Duration PAUSE = Duration.ofSeconds(1);

    /**
     * The lead over the desk. The whole feed at once would wait for seconds, and raise a latency
     * alert.
     */
    private static final int LEAD = 10;

    private final AtomicInteger published = new AtomicInteger();
    private volatile boolean stopping;
    private volatile int total;
    private volatile String failure = "";

    @Resource ManagedExecutorService executor;
    @Inject MpregClient mpreg;
    @Inject QuakeFeed feed;
    @Inject Archive archive;
    @Inject Desk desk;
    @Inject Ledger ledger;

    void start(@Observes @Initialized(ApplicationScoped.class) Object event) {
        executor.execute(this::run);
    }

    void stop(@Observes @BeforeDestroyed(ApplicationScoped.class) Object event) {
        stopping = true;
    }

    int published() {
        return published.get();
    }

    /** Returns the number of earthquakes in the feed; 0 until it is read. */
    int total() {
        return total;
    }

    /** Returns the error that ended the broadcast early, or an empty string. */
    String failure() {
        return failure;
    }

    private void run() {
        try {
            Set<Ulid> archived = whenAvailable(this::openDesk);
            List<Quake> quakes = feed.quakes();
            total = quakes.size();
            boolean paced = true;
            for (int i = quakes.size() - 1; i >= 0 && !stopping; i--) {
                Quake quake = quakes.get(i);
                if (archived.contains(quake.messageId())) {
                    continue;
                }
                paced = paced && ledger.awaitSize(total - i - LEAD, Duration.ofSeconds(5));
                Publication once =
                        Publication.on(quake.topic())
                                .payload(quake)
                                .header("node", mpreg.node().node())
                                .messageId(quake.messageId())
                                .guarantee(Guarantee.EXACTLY_ONCE);
                if (!ledger.has(quake.id())
                        && !whenAvailable(() -> mpreg.topics().publish(once)).duplicate()) {
                    published.incrementAndGet();
                }
            }
            LOG.log(Level.INFO, "the desk has published {0} earthquakes", published.get());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (MpregException e) {
            failure = e.code().id() + ": " + e.getMessage();
            LOG.log(Level.ERROR, "the broadcast ended early", e);
        }
    }

    /* Opening the desk comes last, because only a failure of its own undoes it. */
    private Set<Ulid> openDesk() {
        archive.create();
        Set<Ulid> archived = archive.messageIds();
        desk.open();
        return archived;
    }

    /* The node may start after the desk, and then waits for the other nodes of its cluster. */
    private <T> T whenAvailable(Supplier<T> step) throws InterruptedException {
        for (boolean first = true; ; first = false) {
            try {
                return step.get();
            } catch (MpregUnavailableException e) {
                if (stopping) {
                    throw e;
                }
                if (first) {
                    LOG.log(Level.INFO, "the desk waits for its node: {0}", e.getMessage());
                }
                Thread.sleep(PAUSE.toMillis());
            }
        }
    }
}
