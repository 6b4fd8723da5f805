package io.mpreg.engine.rpc.workflow;

import io.mpreg.api.spi.WorkflowFunctions;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.rpc.history.StoredCall;
import io.mpreg.wire.json.Json;
import io.mpreg.wire.json.RawJson;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The signals that wait in one store, in the order in which they were sent. All stores agree on
 * that order, so that no two signals wait for each other.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class KeptSignals {

    /** The id of a signal ends with a ULID. */
    private static final Comparator<String> AS_SENT =
            Comparator.<String, String>comparing(id -> id.substring(id.indexOf('-') + 1))
                    .thenComparing(Comparator.naturalOrder());

    /** The signals of one sender and name for one workflow. */
    record Line(String sender, String workflow, String name) {

        /** Returns the line of a request; null unless it carries a signal. */
        static @Nullable Line of(StoredCall call) {
            if (!call.request().kind().equals(Optional.of(WorkflowFunctions.CARRIER))) {
                return null;
            }
            List<@Nullable Object> args = call.request().commands().get(0).args();
            return args.size() >= 2
                            && json(args.get(0)) instanceof String workflow
                            && json(args.get(1)) instanceof String name
                    ? new Line(call.caller().owner(), workflow, name)
                    : null;
        }
    }

    private final Map<Line, TreeMap<String, WorkflowHandle>> lines = new HashMap<>();
    private int count;

    synchronized int count() {
        return count;
    }

    synchronized void add(Line line, WorkflowHandle carrier) {
        if (lines.computeIfAbsent(line, any -> new TreeMap<>(AS_SENT)).put(carrier.id, carrier)
                == null) {
            count++;
        }
    }

    synchronized void remove(Line line, WorkflowHandle carrier) {
        TreeMap<String, WorkflowHandle> kept = lines.get(line);
        if (kept != null && kept.remove(carrier.id, carrier)) {
            count--;
            lines.remove(line, Map.of());
        }
    }

    synchronized Optional<WorkflowHandle> first(Line line) {
        return Optional.ofNullable(lines.get(line)).map(kept -> kept.firstEntry().getValue());
    }

    boolean hasEarlier(SentSignal signal, Permissions sender) {
        return first(new Line(sender.caller().owner(), signal.requestId(), signal.name()))
                .filter(first -> AS_SENT.compare(first.id, signal.id()) < 0)
                .isPresent();
    }

    private static @Nullable Object json(@Nullable Object argument) {
        return argument instanceof RawJson value ? Json.parse(value.utf8()) : null;
    }
}
