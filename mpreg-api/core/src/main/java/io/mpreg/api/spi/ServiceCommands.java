package io.mpreg.api.spi;

import io.mpreg.api.rpc.Command;
import java.lang.reflect.Method;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The handler of a service's proxy, as the builder of a workflow needs it.
 *
 * @since 0.4
 */
public interface ServiceCommands {

    /** Returns the command that a chosen method would run; empty if it calls no function. */
    Optional<Command> command(Predicate<Method> chosen, String name, @Nullable Object... arguments);
}
