package io.mpreg.api.cdi.bean;

import java.lang.management.LockInfo;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Ends a deadlock in the start of an application on Open Liberty. The server parks an early call of
 * an EJB until the start is over, but the caller may hold a lock that the start needs, such as
 * Weld's for a bean that it is creating. {@link StartGate} cannot foresee that for a listener or a
 * lookup.
 *
 * <p>The parked call ignores interrupts. So the server is told to serve the application's EJBs now.
 *
 * <p><b>Threads.</b> One thread at a time.
 */
final class StartDeadlock {
    private static final System.Logger LOG = System.getLogger(StartDeadlock.class.getName());
    private static final String PARKING_METHOD = "checkIfEJBWorkAllowed";
    private static final String CONTAINER = "com.ibm.ejs.container.EJSContainer";

    /** The packages whose threads start an application, and its web modules. */
    private static final List<String> STARTERS =
            List.of("com.ibm.ws.app.manager.", "com.ibm.ws.webcontainer.osgi.WebContainer");

    private final ServerInternals internals = new ServerInternals();
    private final ThreadMXBean threads = ManagementFactory.getThreadMXBean();

    /** Looks for a deadlock, and returns false if the server does not let it be ended. */
    boolean resolve() {
        for (ThreadInfo thread : threads.getThreadInfo(threads.getAllThreadIds())) {
            if (thread != null && thread.getLockOwnerId() > 0) {
                ThreadInfo parked = parkedAheadOf(thread.getThreadId());
                if (parked != null && !release(parked)) {
                    return false;
                }
            }
        }
        return true;
    }

    /** Returns the parked caller for which a thread of the start waits, perhaps through others. */
    private @Nullable ThreadInfo parkedAheadOf(long id) {
        ThreadInfo thread = threads.getThreadInfo(id, Integer.MAX_VALUE);
        if (thread == null
                || Stream.of(thread.getStackTrace())
                        .noneMatch(
                                frame ->
                                        STARTERS.stream()
                                                .anyMatch(frame.getClassName()::startsWith))) {
            return null;
        }
        Set<Long> seen = new HashSet<>();
        while (thread != null && thread.getLockOwnerId() > 0 && seen.add(thread.getThreadId())) {
            thread = threads.getThreadInfo(thread.getLockOwnerId(), Integer.MAX_VALUE);
        }
        return thread != null
                        && thread.getThreadState() == Thread.State.TIMED_WAITING
                        && Stream.of(thread.getStackTrace())
                                .anyMatch(frame -> frame.getMethodName().equals(PARKING_METHOD))
                ? thread
                : null;
    }

    private boolean release(ThreadInfo parked) {
        Exception call = new Exception("the early call, on thread " + parked.getThreadName());
        call.setStackTrace(parked.getStackTrace());
        try {
            internals.find(applicationOf(parked.getLockInfo()), "unblockThreadsWaitingForStart()");
            LOG.log(
                    System.Logger.Level.WARNING,
                    "an early call of an EJB holds a lock that the start of its application needs, so the EJBs are served before the start is over. To avoid that, use an annotated method of a bean that injects the EJB",
                    call);
            return true;
        } catch (ReflectiveOperationException | RuntimeException e) {
            call.addSuppressed(e);
            LOG.log(
                    System.Logger.Level.ERROR,
                    "an early call of an EJB blocks the start of its application. Use an annotated method of a bean that injects the EJB",
                    call);
            return false;
        }
    }

    /** Returns the server's record of the application on whose monitor a call is parked. */
    private Object applicationOf(LockInfo monitor) throws ReflectiveOperationException {
        Object homes = internals.read(container(), "homeOfHomes");
        for (Object home : (List<?>) internals.read(homes, "getAllHomeRecords()")) {
            Object application =
                    internals.read(
                            internals.read(home, "getEJBModuleMetaData()"),
                            "getEJBApplicationMetaData()");
            if (System.identityHashCode(application) == monitor.getIdentityHashCode()) {
                return application;
            }
        }
        throw new ReflectiveOperationException("no application is " + monitor);
    }

    /* Applications see this package, because the code that the server generates for EJBs needs it. */
    private static Class<?> container() throws ClassNotFoundException {
        return Class.forName(CONTAINER, false, StartDeadlock.class.getClassLoader());
    }
}
