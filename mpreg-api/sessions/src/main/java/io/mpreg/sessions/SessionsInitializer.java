package io.mpreg.sessions;

import jakarta.servlet.DispatcherType;
import jakarta.servlet.FilterRegistration;
import jakarta.servlet.ServletContainerInitializer;
import jakarta.servlet.ServletContext;
import java.util.EnumSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Adds the {@link SessionFilter} to a web module, ahead of the module's own filters.
 *
 * @since 0.3
 */
public final class SessionsInitializer implements ServletContainerInitializer {

    /** Creates the initializer; called by the server. */
    public SessionsInitializer() {}

    @Override
    public void onStartup(@Nullable Set<Class<?>> none, ServletContext module) {
        FilterRegistration.Dynamic added = module.addFilter("mpreg-sessions", new SessionFilter());
        // A module that shares the library finds the initializer a second time.
        if (added != null) {
            added.setAsyncSupported(true);
            added.addMappingForUrlPatterns(
                    EnumSet.complementOf(EnumSet.of(DispatcherType.INCLUDE)), false, "/*");
        }
    }
}
