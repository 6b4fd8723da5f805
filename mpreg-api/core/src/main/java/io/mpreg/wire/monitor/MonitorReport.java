package io.mpreg.wire.monitor;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.monitor.MonitorReading;
import java.util.List;
import java.util.Optional;

/**
 * The latest state of one monitor of an application. It holds no object of the application, so a
 * node that keeps it keeps no class loader.
 *
 * @param instance tells the running copies of an application apart
 * @param reading empty to withdraw the monitor
 * @param outbox present for the monitor of an outbox
 * @param receivers present for the list of an application's receivers
 * @param setup present beside the receivers of an application that has beans
 */
public record MonitorReport(
        String application,
        String instance,
        String monitor,
        Optional<MonitorReading> reading,
        Optional<OutboxState> outbox,
        Optional<List<ReceiverReport>> receivers,
        Optional<ApplicationSetup> setup) {

    /** The most receivers of a report. */
    public static final int MAX_RECEIVERS = 1000;

    /** The longest name of an application, an instance or a monitor. */
    public static final int MAX_NAME = 255;

    /** A node, as an application's monitors see it. The monitor clients implement it. */
    @FunctionalInterface
    public interface Receiver {
        /** Takes a report, and returns the retry that an operator has asked of its outbox. */
        Optional<Retry> report(MonitorReport report);
    }

    /**
     * An operator's request to send refused rows again. A node repeats it until a report names its
     * id.
     *
     * @param rows the ids of the rows; empty for all
     */
    public record Retry(String id, List<String> rows) {
        public Retry {
            rows = List.copyOf(rows);
        }
    }

    public MonitorReport {
        checkName("application", application);
        checkName("instance", instance);
        checkName("monitor", monitor);
        if (receivers.isPresent() && receivers.get().size() > MAX_RECEIVERS) {
            throw MpregRequestException.field("receivers", "a report has at most " + MAX_RECEIVERS);
        }
    }

    /** Creates the report of a monitor that lists no receivers. */
    public MonitorReport(
            String application,
            String instance,
            String monitor,
            Optional<MonitorReading> reading,
            Optional<OutboxState> outbox) {
        this(application, instance, monitor, reading, outbox, Optional.empty(), Optional.empty());
    }

    private static void checkName(String field, String name) {
        if (name.isBlank() || name.length() > MAX_NAME) {
            throw MpregRequestException.field(
                    field, "it must have 1 to " + MAX_NAME + " characters");
        }
    }
}
