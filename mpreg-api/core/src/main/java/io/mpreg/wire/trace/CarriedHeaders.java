package io.mpreg.wire.trace;

import io.mpreg.api.Headers;
import java.util.HashMap;
import java.util.Map;

/**
 * The passing on of carried values.
 *
 * <p>Only a client that runs on its user's thread may add {@linkplain #ofThread those of the
 * thread}. The engine never does, because it also sends other people's messages on that thread, and
 * those must not get its tenant.
 *
 * <p><b>Threads.</b> Stateless.
 */
public final class CarriedHeaders {

    private CarriedHeaders() {}

    /** Adds the values that some headers lack. Unchanged headers are the same object. */
    public static Headers with(Headers given, Map<String, String> values) {
        if (values.isEmpty()) {
            return given;
        }
        Map<String, String> all = new HashMap<>(given.values());
        values.forEach(
                (name, value) ->
                        all.merge(
                                CarriedValues.PREFIX + name,
                                value,
                                (own, added) -> own.isBlank() ? added : own));
        return new Headers(all);
    }

    /** Adds the values of the message or call that the calling thread handles. */
    public static Headers ofThread(Headers given) {
        return with(given, ThreadScope.carried(ThreadScope.current()));
    }
}
