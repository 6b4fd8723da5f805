package io.mpreg.engine.system;

import io.mpreg.api.Payload;
import io.mpreg.api.Value;
import io.mpreg.api.cache.CacheClient;
import io.mpreg.api.cache.PutOptions;
import io.mpreg.api.rpc.Cacheability;
import io.mpreg.engine.cache.CacheEngine;
import io.mpreg.engine.cache.LoadReservation;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.rpc.spi.ResultCache;
import io.mpreg.wire.Sha256;
import io.mpreg.wire.json.CanonicalJson;
import io.mpreg.wire.json.Json;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Keeps results of functions in the region {@link Cacheability#REGION}, under keys {@code
 * function.version.digest}, so that {@code function.#} invalidates all results of a function.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
public final class CachedResults implements ResultCache {

    private static final int MAX_NAME_LENGTH = 400;

    private final CacheEngine engine;
    private final CacheClient region;

    /** Opens the region with the node's own client context. */
    public CachedResults(CacheEngine engine, ClientContext context) {
        this.engine = engine;
        this.region = engine.client(context, Cacheability.REGION);
    }

    @Override
    public Optional<Payload> find(Key key) {
        return region.get(name(key)).map(Value::payload);
    }

    @Override
    public Optional<Place> reserve(Key key, Cacheability how) {
        PutOptions options =
                PutOptions.NONE
                        .timeToLive(how.timeToLive())
                        .tags(how.tags().toArray(String[]::new))
                        .dependsOn(how.dependsOn().toArray(String[]::new));
        return engine.reserve(Cacheability.REGION, name(key), options, Optional.empty())
                .map(CachedResults::place);
    }

    private static Place place(LoadReservation reservation) {
        return new Place() {
            @Override
            public void keep(Payload result) {
                reservation.keep(result);
            }

            @Override
            public void close() {
                reservation.close();
            }
        };
    }

    private static String name(Key key) {
        MessageDigest digest = Sha256.digest();
        add(digest, key.function().getBytes(StandardCharsets.UTF_8));
        add(digest, ByteBuffer.allocate(4).putInt(key.args().size()).array());
        key.args().forEach(argument -> add(digest, argument));
        for (Map.Entry<String, Payload> argument : new TreeMap<>(key.kwargs()).entrySet()) {
            add(digest, argument.getKey().getBytes(StandardCharsets.UTF_8));
            add(digest, argument.getValue());
        }
        if (!key.carried().isEmpty()) {
            // Its length makes it one part, and named arguments have three each.
            add(digest, Json.write(new TreeMap<>(key.carried())));
        }
        String function = key.function();
        String start = function.length() <= MAX_NAME_LENGTH ? function : "long";
        return start + '.' + key.version() + '.' + HexFormat.of().formatHex(digest.digest());
    }

    private static void add(MessageDigest digest, Payload payload) {
        add(digest, payload.contentType().getBytes(StandardCharsets.UTF_8));
        // Equal arguments must have the same digest, however the client formatted them.
        add(digest, payload.isJson() ? CanonicalJson.of(payload.bytes()) : payload.bytes());
    }

    private static void add(MessageDigest digest, byte[] part) {
        digest.update(ByteBuffer.allocate(4).putInt(part.length).array());
        digest.update(part);
    }
}
