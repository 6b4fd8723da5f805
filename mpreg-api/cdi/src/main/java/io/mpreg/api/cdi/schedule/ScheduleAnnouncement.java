package io.mpreg.api.cdi.schedule;

import io.mpreg.api.MpregClient;
import io.mpreg.api.MpregUnavailableException;
import io.mpreg.api.Registration;
import io.mpreg.api.cdi.node.NodeTracker;
import io.mpreg.api.cdi.node.TrackedRegistration;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.schedule.ScheduleClient;
import io.mpreg.api.schedule.ScheduleSpec;
import io.mpreg.api.spi.ApplicationDeclarer;
import io.mpreg.api.spi.Backoff;
import java.util.List;
import java.util.function.Consumer;

/**
 * The statement to one node of all that an application declares: its schedules, and the names of
 * its other definitions. Closing it leaves the schedules as they are, because other instances of
 * the application go on.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class ScheduleAnnouncement implements Registration {

    private static final System.Logger LOG = System.getLogger(ScheduleAnnouncement.class.getName());
    private static final Backoff RETRIES = new Backoff(1_000, 30_000);

    private final NodeTracker node;
    private final MpregClient client;
    private final List<String> definitions;
    private volatile boolean closed;

    private ScheduleAnnouncement(NodeTracker node, MpregClient client, List<String> definitions) {
        this.definitions = definitions;
        this.node = node;
        this.client = client;
    }

    /**
     * Creates the registration of an application's schedules.
     *
     * @param definitions the others, as {@link ApplicationDeclarer} names them
     * @param createQueues creates the queues that need replicas, before a first due time would
     *     create them without
     */
    public static TrackedRegistration<Registration> tracked(
            List<ScheduleSpec> specs,
            List<String> definitions,
            Consumer<QueueClient> createQueues,
            NodeTracker node) {
        return new TrackedRegistration<>(
                "the list of schedules " + specs.stream().map(ScheduleSpec::name).toList(),
                (client, id) -> {
                    ScheduleAnnouncement announcement =
                            new ScheduleAnnouncement(node, client, definitions);
                    if (specs.isEmpty()) {
                        node.executeSoon(() -> announcement.declareNone(0));
                    } else {
                        createQueues.accept(client.queues());
                        announcement.declare(specs);
                    }
                    return announcement;
                });
    }

    private void declare(List<ScheduleSpec> specs) {
        String application = node.application().identity();
        ScheduleClient schedules = client.schedules();
        List<String> dropped =
                schedules instanceof ApplicationDeclarer whole
                        ? whole.declare(application, specs, definitions)
                        : schedules.declare(application, specs);
        if (!dropped.isEmpty()) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "application ''{0}'' no longer declares the schedules {1}; they go on sending until they are paused or removed",
                    application,
                    dropped);
        }
    }

    /* Most applications never had a schedule, so a failure here delays nothing and alarms nobody. */
    private void declareNone(long failures) {
        if (closed) {
            return;
        }
        try {
            declare(List.of());
        } catch (MpregUnavailableException e) {
            node.executeLater(RETRIES.pause(failures), () -> declareNone(failures + 1));
        } catch (RuntimeException e) {
            LOG.log(System.Logger.Level.DEBUG, "the node takes no list of schedules", e);
        }
    }

    @Override
    public String id() {
        return "schedules";
    }

    @Override
    public void close() {
        closed = true;
    }
}
