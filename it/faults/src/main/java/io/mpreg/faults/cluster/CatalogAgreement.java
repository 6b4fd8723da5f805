package io.mpreg.faults.cluster;

import io.mpreg.bench.Await;
import io.mpreg.faults.rig.Fault;
import io.mpreg.faults.rig.Rig;
import io.mpreg.faults.rig.RigNode;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * The time in which the nodes of a rig agree on members and catalog. A client of each node provides
 * a function, which changes with each fault.
 */
final class CatalogAgreement {
    private final Rig rig;
    private final Map<RigNode, Provider> providers = new HashMap<>();
    private int functions;

    private record Provider(String function, Object id) {}

    CatalogAgreement(Rig rig) {
        this.rig = rig;
    }

    void start() throws IOException, InterruptedException {
        rig.makeWhole();
        rig.nodes().forEach(this::changeCatalog);
        awaitAgreement(List.of(rig.nodes()));
    }

    /**
     * Strikes a node, and returns the milliseconds until each side agrees within itself. Then
     * changes the catalog on each side.
     */
    OptionalDouble strike(Fault fault, RigNode victim) throws IOException, InterruptedException {
        rig.strike(fault, victim);
        if (fault == Fault.CUT_PAIR) {
            // There are no sides that could agree, so only the healing is timed.
            TimeUnit.SECONDS.sleep(12);
            rig.nodes().forEach(this::changeCatalog);
            return OptionalDouble.empty();
        }
        List<RigNode> others = rig.others(victim);
        List<List<RigNode>> sides =
                fault.keepsServing() ? List.of(others, List.of(victim)) : List.of(others);
        double millis = awaitAgreement(sides);
        sides.forEach(side -> side.forEach(this::changeCatalog));
        return OptionalDouble.of(millis);
    }

    /**
     * Ends a fault, and returns the milliseconds until all agree. The start of a server does not
     * count.
     */
    double heal(Fault fault, RigNode victim) throws IOException, InterruptedException {
        rig.mend();
        if (fault.endsProcess()) {
            providers.remove(victim);
            changeCatalog(victim);
        }
        return awaitAgreement(List.of(rig.nodes()));
    }

    private void changeCatalog(RigNode node) {
        Provider old = providers.get(node);
        if (old != null) {
            node.ask("rpc.unregister", Map.of("provider", old.id));
        }
        String function = "probe.f" + ++functions;
        Object id = node.ask("rpc.register", Map.of("function", function)).fields().get("provider");
        providers.put(node, new Provider(function, Objects.requireNonNull(id)));
    }

    private double awaitAgreement(List<List<RigNode>> sides) throws InterruptedException {
        long start = System.nanoTime();
        Await.cleared(() -> sides.stream().flatMap(side -> difference(side).stream()).findFirst());
        return (System.nanoTime() - start) / 1e6;
    }

    /* The catalogs must be equal, and must have exactly the current functions of this side. */
    private Optional<String> difference(List<RigNode> side) {
        Set<String> ids = side.stream().map(RigNode::id).collect(Collectors.toSet());
        Set<String> expected =
                side.stream()
                        .map(
                                node ->
                                        node.id()
                                                + " function "
                                                + Objects.requireNonNull(providers.get(node))
                                                        .function)
                        .collect(Collectors.toSet());
        Set<Set<String>> catalogs = new HashSet<>();
        for (RigNode node : side) {
            Set<String> members = node.probe().members();
            if (!members.equals(ids)) {
                return Optional.of(node + " has the members " + members);
            }
            Set<String> catalog = node.probe().catalog();
            catalogs.add(catalog);
            if (catalogs.size() > 1
                    || !catalog.stream()
                            .filter(entry -> entry.contains(" function probe."))
                            .collect(Collectors.toSet())
                            .equals(expected)) {
                return Optional.of(node + " has the catalog " + catalog);
            }
        }
        return Optional.empty();
    }
}
