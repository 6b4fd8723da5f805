package io.mpreg.ejb.health;

import jakarta.enterprise.context.ApplicationScoped;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Holder of the running node's {@link Vitals}.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
@ApplicationScoped
public class NodeVitals {

    private volatile @Nullable Vitals vitals;
    private volatile boolean gatesReadiness = true;

    /** The node has started. */
    public void begin(Vitals of) {
        vitals = of;
    }

    /** The node is about to stop. */
    public void end() {
        vitals = null;
    }

    Optional<Vitals> find() {
        return Optional.ofNullable(vitals);
    }

    /** Decides whether the server's readiness depends on the node. */
    public void gateReadiness(boolean gates) {
        gatesReadiness = gates;
    }

    boolean gatesReadiness() {
        return gatesReadiness;
    }
}
