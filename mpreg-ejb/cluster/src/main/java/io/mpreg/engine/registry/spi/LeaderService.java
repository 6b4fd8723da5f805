package io.mpreg.engine.registry.spi;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A service that exists while this node leads the registry, and is made anew for each tenure.
 *
 * <p><b>Threads.</b> Thread-safe.
 *
 * @param <S> the state of one tenure
 */
public final class LeaderService<S> {

    private final AtomicReference<@Nullable S> running = new AtomicReference<>();

    /** Registers the service; neither action may block. */
    public LeaderService(Registry registry, Function<Tenure, S> start, Consumer<S> end) {
        registry.whileLeading(
                tenure -> {
                    S service = start.apply(tenure);
                    running.set(service);
                    return () -> {
                        running.compareAndSet(service, null);
                        end.accept(service);
                    };
                });
    }

    /** Returns the service, if this node leads. */
    public Optional<S> find() {
        return Optional.ofNullable(running.get());
    }

    /** Returns the service for a question, or refuses so that the question is asked again. */
    public S forQuestion() {
        return find().orElseThrow(LeaderQuestions::notDeciding);
    }
}
