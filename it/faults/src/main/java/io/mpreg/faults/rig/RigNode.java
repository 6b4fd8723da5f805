package io.mpreg.faults.rig;

import io.mpreg.bench.server.NodeProbe;
import io.mpreg.bench.server.NodeSpec;
import io.mpreg.bench.server.RunningNode;
import io.mpreg.wire.Fields;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** A server of a rig, over all its starts. Only the {@link Rig} changes its state. */
public final class RigNode {
    volatile NodeSpec spec;
    @Nullable RunningNode process;
    boolean stopping;
    boolean paused;

    /** A token of the present cut, while no other node can answer this one. */
    volatile @Nullable Object isolation;

    private @Nullable NodeProbe probe;

    RigNode(NodeSpec spec) {
        this.spec = spec;
    }

    public String id() {
        return spec.node();
    }

    /** Returns the process id of a node that runs. */
    public long pid() {
        return Objects.requireNonNull(process).pid();
    }

    public NodeSpec spec() {
        return spec;
    }

    /** Returns a connection to the node, which is a new one if the last has ended. */
    public synchronized NodeProbe probe() {
        if (probe == null || !probe.isOpen()) {
            probe = new NodeProbe(spec);
        }
        return probe;
    }

    synchronized void disconnect() {
        if (probe != null) {
            probe.close();
            probe = null;
        }
    }

    /** Sends a request and returns its reply; throws for an error. */
    public Fields ask(String operation, Map<String, ?> fields) {
        return probe().ask(operation, fields);
    }

    public Fields federation() {
        return ask("federation.status", Map.of());
    }

    /** Returns whether the node has a path to another cluster. */
    public boolean isLinked() {
        return !federation().texts("reachable").isEmpty();
    }

    /** Returns whether no other node can answer this one. */
    public boolean isIsolated() {
        return isolation != null;
    }

    /** Returns a test of whether the node has been isolated all the time since this call. */
    public BooleanSupplier isolatedFromNow() {
        Object now = isolation;
        return () -> now != null && now.equals(isolation);
    }

    @Override
    public String toString() {
        return id();
    }
}
