package io.mpreg.engine.rpc.workflow;

import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.rpc.peer.SentSignal;
import io.mpreg.engine.rpc.peer.SignalAddress;
import io.mpreg.engine.rpc.workflow.CarriedSignal.Line;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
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

    private final Map<Line, TreeMap<String, WorkflowHandle>> lines = new HashMap<>();
    private final Map<SignalAddress, Set<Line>> byAddress = new HashMap<>();

    /** The cancellations that are not displaced yet, by their shares, oldest first. */
    private final Map<String, Set<WorkflowHandle>> displaceable = new HashMap<>();

    synchronized void add(CarriedSignal signal, WorkflowHandle carrier) {
        Line line = signal.line();
        if (line.to().name().equals(SignalAddress.CANCELLATION)) {
            displaceable.computeIfAbsent(signal.share(), any -> new LinkedHashSet<>()).add(carrier);
        }
        if (lines.computeIfAbsent(line, any -> new TreeMap<>(AS_SENT)).put(carrier.id, carrier)
                == null) {

            byAddress.computeIfAbsent(line.to(), any -> new HashSet<>(2)).add(line);
        }
    }

    synchronized void remove(CarriedSignal signal, WorkflowHandle carrier) {
        Line line = signal.line();
        removeDisplaceable(signal.share(), carrier);
        TreeMap<String, WorkflowHandle> kept = lines.get(line);
        if (kept != null && kept.remove(carrier.id, carrier)) {

            if (lines.remove(line, Map.of())) {
                Objects.requireNonNull(byAddress.get(line.to())).remove(line);
                byAddress.remove(line.to(), Set.of());
            }
        }
    }

    private void removeDisplaceable(String share, WorkflowHandle carrier) {
        displaceable.computeIfPresent(
                share, (same, all) -> all.remove(carrier) && all.isEmpty() ? null : all);
    }

    /** Marks the oldest cancellations of a share as displaced, and returns them. */
    synchronized List<WorkflowHandle> displace(String share, int count) {
        List<WorkflowHandle> oldest =
                displaceable.getOrDefault(share, Set.of()).stream().limit(count).toList();
        for (WorkflowHandle carrier : oldest) {
            carrier.displaced = true;
            removeDisplaceable(share, carrier);
        }
        return oldest;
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
    synchronized Optional<WorkflowHandle> original(@Nullable CarriedSignal signal) {
        return signal == null || signal.chosenId() == null
                ? Optional.empty()
                : Stream.ofNullable(lines.get(signal.line()))
                        .flatMap(kept -> kept.values().stream())
                        .filter(carrier -> signal.equals(carrier.signal) && !carrier.offered)
                        .findFirst();
    }
}
