package io.mpreg.api.cdi.transaction;

import io.mpreg.api.cdi.config.TransactionSettings;
import io.mpreg.api.cdi.definition.CallSite;
import io.mpreg.api.cdi.definition.DefinitionErrors;
import java.lang.reflect.Method;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * The one warning for an application that sends in a transaction and has chosen no mode.
 * Thread-safe.
 */
final class UnsetModeWarning {

    private static final System.Logger LOG = System.getLogger(UnsetModeWarning.class.getName());

    private final AtomicBoolean due = new AtomicBoolean(true);

    boolean isDue() {
        return due.get();
    }

    void log(String application, @Nullable Method place) {
        if (due.getAndSet(false)) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "application ''{0}'' uses MPREG in a JTA transaction at {1}, but {2} is not set, or is WARN: operations take effect at once, even if the transaction rolls back. Set it to JOIN, or to IGNORE to keep this behaviour",
                    application,
                    place == null ? caller() : DefinitionErrors.name(place),
                    TransactionSettings.MODE);
        }
    }

    private static String caller() {
        return CallSite.find().map(Object::toString).orElse("an unknown place");
    }
}
