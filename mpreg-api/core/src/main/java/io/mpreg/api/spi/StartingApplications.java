package io.mpreg.api.spi;

import java.lang.ref.WeakReference;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/**
 * The applications whose observers of {@code Startup} have not ended, for the JMS provider, which
 * cannot see their CDI containers.
 *
 * <p><b>Threads.</b> Thread-safe.
 *
 * @since 0.5
 */
public final class StartingApplications {

    /** Weak, because a deployment that fails may tell nobody. */
    private static final List<WeakReference<Start>> STARTS = new CopyOnWriteArrayList<>();

    private StartingApplications() {}

    /** The start of one application. */
    public interface Start {

        /** Returns whether a class belongs to the application. */
        boolean owns(Class<?> type);

        /** Returns whether the calling thread runs its observers. */
        boolean runsHere();

        /** Creates the hold of one receiver. */
        StartupHold hold(Set<String> addresses);

        /** Notes that the calling thread sends to an address. */
        void sends(String address);
    }

    /** Adds a start that has begun. */
    public static void add(Start start) {
        STARTS.add(new WeakReference<>(start));
    }

    /** Removes a start that has ended. */
    public static void remove(Start start) {
        STARTS.removeIf(known -> known.refersTo(start) || known.refersTo(null));
    }

    /** Creates the hold of a bean. */
    public static StartupHold hold(Class<?> bean, String address) {
        return starts().filter(start -> start.owns(bean))
                .findAny()
                .map(start -> start.hold(Set.of(address)))
                .orElse(StartupHold.NONE);
    }

    /** Returns whether any application is starting. */
    public static boolean exist() {
        return !STARTS.isEmpty();
    }

    /** Notes a send, if the calling thread runs the observers of an application. */
    public static void sends(String address) {
        starts().filter(Start::runsHere).forEach(start -> start.sends(address));
    }

    private static Stream<Start> starts() {
        return STARTS.stream().map(WeakReference::get).filter(Objects::nonNull);
    }
}
