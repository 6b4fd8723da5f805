package io.mpreg.engine.rpc.workflow;

import io.mpreg.api.rpc.Command;
import io.mpreg.api.spi.WorkflowFunctions;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.rpc.history.StoredCall;
import io.mpreg.wire.Fields;
import io.mpreg.wire.json.Json;
import io.mpreg.wire.json.RawJson;
import io.mpreg.wire.rpc.CallWriter;
import io.mpreg.wire.rpc.NewerFields;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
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
    record Line(String sender, SignalAddress to) {}

    /** The signal that a workflow carries, without its payload. */
    record Carried(Line line, @Nullable String chosenId) {
        /** Returns the name under which signals share their limit. */
        String share() {
            return line.to.name() + " " + line.sender;
        }

        /** Returns the signal of a workflow; null unless it carries one. */
        static @Nullable Carried of(StoredCall call) {
            if (!call.request().kind().equals(Optional.of(WorkflowFunctions.CARRIER))) {
                return null;
            }
            Command step = call.request().commands().get(0);
            String workflow = text(step, 0);
            String name = text(step, 1);
            return workflow == null || name == null || mayLinger(call, step)
                    ? null
                    : new Carried(
                            new Line(call.caller().owner(), new SignalAddress(workflow, name)),
                            text(step, WorkflowFunctions.SIGNAL_ID));
        }
    }

    private final Map<Line, TreeMap<String, WorkflowHandle>> lines = new HashMap<>();
    private final Map<SignalAddress, Set<Line>> byAddress = new HashMap<>();

    synchronized void add(Line line, WorkflowHandle carrier) {
        if (lines.computeIfAbsent(line, any -> new TreeMap<>(AS_SENT)).put(carrier.id, carrier)
                == null) {

            byAddress.computeIfAbsent(line.to, any -> new HashSet<>(2)).add(line);
        }
    }

    synchronized void remove(Line line, WorkflowHandle carrier) {
        TreeMap<String, WorkflowHandle> kept = lines.get(line);
        if (kept != null && kept.remove(carrier.id, carrier)) {

            if (lines.remove(line, Map.of())) {
                Objects.requireNonNull(byAddress.get(line.to)).remove(line);
                byAddress.remove(line.to, Set.of());
            }
        }
    }

    synchronized Optional<WorkflowHandle> first(Line line) {
        return Optional.ofNullable(lines.get(line)).map(kept -> kept.firstEntry().getValue());
    }

    synchronized List<WorkflowHandle> firstOfEachSender(SignalAddress address) {
        return byAddress.getOrDefault(address, Set.of()).stream()
                .flatMap(line -> first(line).stream())
                .toList();
    }

    boolean hasEarlier(SentSignal signal, Permissions sender) {
        return first(
                        new Line(
                                sender.caller().owner(),
                                new SignalAddress(signal.requestId(), signal.name())))
                .filter(first -> AS_SENT.compare(first.id, signal.id()) < 0)
                .isPresent();
    }

    /** Returns the carrier of the signal that a new one repeats. */
    synchronized Optional<WorkflowHandle> original(@Nullable Carried signal) {
        return signal == null || signal.chosenId == null
                ? Optional.empty()
                : Stream.ofNullable(lines.get(signal.line))
                        .flatMap(kept -> kept.values().stream())
                        .filter(carrier -> signal.equals(carrier.signal) && !carrier.offered)
                        .findFirst();
    }

    /* Anybody can name this kind. A workflow that waits for anything but its delivery must not hold up the time-outs of others. */
    private static boolean mayLinger(StoredCall call, Command step) {
        List<Fields> steps =
                Fields.of(Json.message(call.payload().bytes(), CallWriter.ARGUMENTS))
                        .objects("commands");
        return steps.size() > 1
                || !step.function().equals(WorkflowFunctions.SIGNAL)
                || call.request().onEnd().isPresent()
                || call.moment().isPresent()
                || NewerFields.waits(steps.get(0), true)
                || !step.delay().isZero()
                || step.notBefore().isPresent()
                || step.retry().isPresent()
                || step.compensation().isPresent();
    }

    private static @Nullable String text(Command step, int argument) {
        return argument < step.args().size()
                        && step.args().get(argument) instanceof RawJson value
                        && Json.parse(value.utf8()) instanceof String text
                ? text
                : null;
    }
}
