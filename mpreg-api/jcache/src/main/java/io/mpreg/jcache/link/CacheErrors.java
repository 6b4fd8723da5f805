package io.mpreg.jcache.link;

import io.mpreg.api.MpregException;
import io.mpreg.client.ErrorWatch;
import java.util.function.Supplier;
import javax.cache.CacheException;
import org.jspecify.annotations.Nullable;

/** The conversion of MPREG's errors to the standard's. */
public final class CacheErrors {

    private CacheErrors() {}

    /** Returns an exception whose message begins with the code, and whose cause has it. */
    public static CacheException of(MpregException cause) {
        ErrorWatch.report(cause);
        return new CacheException(cause.code().id() + ": " + cause.getMessage(), cause);
    }

    /** Returns the result of a call, and converts its error. */
    public static <T extends @Nullable Object> T call(Supplier<T> call) {
        try {
            return call.get();
        } catch (MpregException e) {
            throw of(e);
        }
    }

    /** Runs an action, and converts its error. */
    public static void run(Runnable action) {
        try {
            action.run();
        } catch (MpregException e) {
            throw of(e);
        }
    }

    /** Returns an object as a type, for the {@code unwrap} methods. */
    public static <T> T unwrap(Object object, Class<T> type) {
        if (!type.isInstance(object)) {
            throw new IllegalArgumentException(
                    "a "
                            + object.getClass().getName()
                            + " cannot be unwrapped as "
                            + type.getName());
        }
        return type.cast(object);
    }
}
