package io.mpreg.engine.registry.voter;

import io.mpreg.engine.registry.spi.Tenure;
import io.mpreg.engine.registry.state.Definitions;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The leadership of the registry on this node, and the services that run during it.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class LeaderServices {

    private final List<Function<Tenure, Runnable>> services = new CopyOnWriteArrayList<>();
    private final AtomicReference<@Nullable RegistryLeader> leading = new AtomicReference<>();
    private final LongPredicate current;

    /**
     * Creates the services of a node that does not lead.
     *
     * @param current whether this node is current in the registry with an incarnation
     */
    public LeaderServices(LongPredicate current) {
        this.current = current;
    }

    public void add(Function<Tenure, Runnable> service) {
        services.add(service);
    }

    /** Returns the leader, while this node is one. */
    public Optional<RegistryLeader> leader() {
        return Optional.ofNullable(leading.get());
    }

    /** Begins a leadership, and returns the action for its end. */
    Runnable begin(RegistryLeader leader, Definitions state) {
        leading.set(leader);
        Tenure tenure = new LeaderTenure(leader, state, current);
        List<Runnable> ends = services.stream().map(service -> service.apply(tenure)).toList();
        return () -> {
            leading.compareAndSet(leader, null);
            leader.end();
            ends.forEach(Runnable::run);
        };
    }
}
