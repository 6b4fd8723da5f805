package io.mpreg.engine.rpc.spi;

import io.mpreg.api.Payload;
import io.mpreg.api.rpc.Cacheability;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The cache for results of cacheable functions, used by requests that accept cached results.
 *
 * <p><b>Threads.</b> Thread-safe. It runs no application code, and blocks only once, briefly, after
 * a pause of the node.
 */
public interface ResultCache {

    /** A cache that stores nothing. */
    ResultCache NONE =
            new ResultCache() {
                @Override
                public Optional<Payload> find(Key key) {
                    return Optional.empty();
                }

                @Override
                public Optional<Place> reserve(Key key, Cacheability how) {
                    return Optional.empty();
                }
            };

    /**
     * The inputs that determine a result.
     *
     * @param function the function's name
     * @param version the normalized version
     * @param args the positional arguments
     * @param kwargs the named arguments
     * @param carried the carried values of the call, so that no tenant gets another's result
     */
    record Key(
            String function,
            String version,
            List<Payload> args,
            Map<String, Payload> kwargs,
            Map<String, String> carried) {
        public Key {
            args = List.copyOf(args);
            kwargs = Map.copyOf(kwargs);
        }
    }

    /** Returns the cached result for a key. */
    Optional<Payload> find(Key key);

    /**
     * Reserves the entry for a result that is about to be computed. If the entry is invalidated
     * meanwhile, the result is not stored.
     *
     * @return empty if another call holds the reservation
     */
    Optional<Place> reserve(Key key, Cacheability how);

    /** The reservation of an entry; it must always be closed. */
    interface Place extends AutoCloseable {

        /** Stores the result. */
        void keep(Payload result);

        /** Releases the reservation; a stored result stays. */
        @Override
        void close();
    }
}
