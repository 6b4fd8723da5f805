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
 */
public record MonitorReport(
        String application,
        String instance,
        String monitor,
        Optional<MonitorReading> reading,
        Optional<OutboxState> outbox) {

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
    }

    private static void checkName(String field, String name) {
        if (name.isBlank() || name.length() > MAX_NAME) {
            throw MpregRequestException.field(
                    field, "it must have 1 to " + MAX_NAME + " characters");
        }
    }
}
