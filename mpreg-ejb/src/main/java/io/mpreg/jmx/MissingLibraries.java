package io.mpreg.jmx;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import javax.management.JMException;
import javax.management.MBeanServerDelegate;
import javax.management.MBeanServerNotification;
import javax.management.Notification;
import javax.management.NotificationListener;
import org.jspecify.annotations.Nullable;

/**
 * The warning for an application on Open Liberty that uses MPREG's API without its shared library.
 * The server starts it without those beans, and none of MPREG's code runs in it, so only the node
 * can tell.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class MissingLibraries implements NotificationListener, AutoCloseable {

    private static final Logger LOG = System.getLogger(MissingLibraries.class.getName());
    private static final String APPLICATION = "com.ibm.websphere.application.ApplicationMBean";

    private final Path server;
    private final Executor workers;
    private final Consumer<String> warnings;

    /** The applications that were searched, with the time of their last change. Guarded by this. */
    private final Map<Path, FileTime> searched = new HashMap<>();

    MissingLibraries(Path server, Executor workers, Consumer<String> warnings) {
        this.server = server;
        this.workers = workers;
        this.warnings = warnings;
    }

    /** Checks the applications now and whenever one is added; returns empty on another server. */
    public static Optional<MissingLibraries> watch(Executor workers) {
        String folder = System.getProperty("server.config.dir");
        if (folder == null || System.getProperty("wlp.install.dir") == null) {
            return Optional.empty();
        }
        MissingLibraries watch =
                new MissingLibraries(
                        Path.of(folder),
                        workers,
                        text -> LOG.log(Logger.Level.WARNING, "{0}", text));
        try {
            ManagementFactory.getPlatformMBeanServer()
                    .addNotificationListener(MBeanServerDelegate.DELEGATE_NAME, watch, null, null);
        } catch (JMException e) {
            LOG.log(Logger.Level.DEBUG, "new applications cannot be watched", e);
        }
        watch.checkLater();
        return Optional.of(watch);
    }

    @Override
    public void handleNotification(Notification event, @Nullable Object unused) {
        if (event instanceof MBeanServerNotification bean
                && bean.getType().equals(MBeanServerNotification.REGISTRATION_NOTIFICATION)
                && APPLICATION.equals(bean.getMBeanName().getKeyProperty("service"))) {
            checkLater();
        }
    }

    private void checkLater() {
        try {
            workers.execute(this::check);
        } catch (RejectedExecutionException stopping) {
            LOG.log(Logger.Level.DEBUG, "the applications are not checked", stopping);
        }
    }

    synchronized void check() {
        try {
            List<Path> applications =
                    new LibertyApplications(
                                    server, name -> Optional.ofNullable(System.getProperty(name)))
                            .withoutLibrary();
            searched.keySet().retainAll(applications);
            for (Path application : applications) {
                FileTime changed = Files.getLastModifiedTime(application);
                if (!changed.equals(searched.put(application, changed))
                        && ApiUse.lacksApi(application)) {
                    warnings.accept(warning(application));
                }
            }
        } catch (IOException | RuntimeException e) {
            LOG.log(Logger.Level.DEBUG, "the applications cannot be checked now", e);
        }
    }

    private String warning(Path application) {
        return "application "
                + application.getFileName()
                + " uses MPREG but cannot see its API, so those beans do not work; "
                + (application.startsWith(server.resolve("dropins"))
                        ? "move it from dropins to apps, and declare it in server.xml with"
                        : "give its element in server.xml")
                + " <classloader commonLibraryRef=\"mpreg\"/>";
    }

    @Override
    public void close() {
        try {
            ManagementFactory.getPlatformMBeanServer()
                    .removeNotificationListener(MBeanServerDelegate.DELEGATE_NAME, this);
        } catch (JMException e) {
            LOG.log(Logger.Level.DEBUG, "the watch had not begun", e);
        }
    }
}
