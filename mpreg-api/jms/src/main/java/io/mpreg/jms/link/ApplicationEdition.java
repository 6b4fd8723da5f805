package io.mpreg.jms.link;

import io.mpreg.api.config.Configuration;
import io.mpreg.api.edition.Edition;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The edition of an application that uses Jakarta Messaging. A resource adapter serves many
 * applications and cannot see their libraries, so it asks MicroProfile Config through the class
 * loader of each. Without that API, the edition is the one of the process.
 */
public final class ApplicationEdition {

    /** Some frameworks create a consumer for each message, and reading lists all keys. */
    private static final Map<@Nullable ClassLoader, Edition> KNOWN =
            Collections.synchronizedMap(new WeakHashMap<>());

    private ApplicationEdition() {}

    /** Returns the edition of the calling thread's application. */
    public static Edition current() {
        return of(Thread.currentThread().getContextClassLoader());
    }

    /** Returns the edition of the application that has a class loader. */
    public static Edition of(@Nullable ClassLoader application) {
        Edition known = KNOWN.get(application);
        if (known != null) {
            return known;
        }
        Optional<Edition> configured = Configuration.find(application).map(Edition::read);
        configured.ifPresent(edition -> KNOWN.put(application, edition));
        return configured.orElseGet(Edition::ofProcess);
    }
}
