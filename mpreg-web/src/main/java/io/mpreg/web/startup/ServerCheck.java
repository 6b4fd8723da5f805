package io.mpreg.web.startup;

import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Names the missing parts of the server in one line of the log, where the server itself reports a
 * missing class or nothing at all.
 */
final class ServerCheck {
    private static final AtomicBoolean DONE = new AtomicBoolean();

    private ServerCheck() {}

    /** Runs the check once per deployment. */
    static void run() {
        if (DONE.compareAndSet(false, true)) {
            finding(ServerCheck::isVisible, System.getProperty("jboss.home.dir") != null)
                    .ifPresent(
                            line ->
                                    System.getLogger(ServerCheck.class.getName())
                                            .log(Level.ERROR, "{0}", line));
        }
    }

    /** Returns the line for the log; empty if the classes of all parts are visible. */
    static Optional<String> finding(Predicate<String> visible, boolean wildFly) {
        // WildFly shows Fault Tolerance only to modules that use it, and ours is an EJB module.
        boolean hidden = wildFly && !visible.test(ServerPart.EJB.apiClass());
        List<String> missing =
                Stream.of(ServerPart.values())
                        .filter(part -> !visible.test(part.apiClass()))
                        .filter(part -> !hidden || part != ServerPart.FAULT_TOLERANCE)
                        .map(part -> part.describe(wildFly))
                        .toList();
        return missing.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "MPREG needs parts that are missing in this server: "
                                + String.join(", ", missing)
                                + "; add them as docs/how-to/install.md shows");
    }

    /** WildFly shows some APIs only to the web module, and others only to the EJB module. */
    private static boolean isVisible(String className) {
        return load(className, ServerCheck.class)
                .or(
                        () ->
                                load("io.mpreg.engine.time.Platform", ServerCheck.class)
                                        .flatMap(engine -> load(className, engine)))
                .isPresent();
    }

    private static Optional<Class<?>> load(String className, Class<?> from) {
        try {
            return Optional.of(Class.forName(className, false, from.getClassLoader()));
        } catch (ClassNotFoundException | LinkageError e) {
            return Optional.empty();
        }
    }
}
