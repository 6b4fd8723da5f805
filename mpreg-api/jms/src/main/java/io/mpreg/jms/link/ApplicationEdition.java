package io.mpreg.jms.link;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.edition.Edition;
import java.lang.reflect.Method;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The edition of an application that uses Jakarta Messaging. A resource adapter serves many
 * applications and cannot see their libraries, so it asks MicroProfile Config through the class
 * loader of each. Without that API, the edition is the one of the process.
 */
public final class ApplicationEdition {

    private static final String PROVIDER = "org.eclipse.microprofile.config.ConfigProvider";

    private ApplicationEdition() {}

    /** Returns the edition of the calling thread's application. */
    public static Edition current() {
        return of(Thread.currentThread().getContextClassLoader());
    }

    /** Returns the edition of the application that has a class loader. */
    public static Edition of(@Nullable ClassLoader application) {
        Function<String, Optional<String>> keys;
        try {
            Method find =
                    Class.forName(PROVIDER, false, application)
                            .getMethod("getConfig", ClassLoader.class);
            Object config = find.invoke(null, application);
            Method value =
                    find.getReturnType().getMethod("getOptionalValue", String.class, Class.class);
            keys = key -> read(value, config, key);
        } catch (ReflectiveOperationException | LinkageError absent) {
            return Edition.ofProcess();
        }
        return Edition.read(keys);
    }

    private static Optional<String> read(Method value, Object config, String key) {
        try {
            return ((Optional<?>) value.invoke(config, key, String.class)).map(String::valueOf);
        } catch (ReflectiveOperationException e) {
            throw MpregException.of(
                    ErrorCode.BAD_CONFIGURATION,
                    key + " cannot be read: " + e.getCause(),
                    Map.of("key", key),
                    e);
        }
    }
}
