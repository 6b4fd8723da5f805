package io.mpreg.api.codec.jsonb;

import io.mpreg.api.codec.ApplicationCodec;
import io.mpreg.api.codec.JsonCodec;
import io.mpreg.wire.json.Json;
import io.mpreg.wire.json.Utf8;
import jakarta.json.bind.Jsonb;
import jakarta.json.bind.JsonbBuilder;
import jakarta.json.bind.JsonbConfig;
import jakarta.json.bind.JsonbException;
import java.io.ByteArrayInputStream;
import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * The codec that uses the server's JSON-B, with one {@code Jsonb} per application.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class JsonbCodec extends JsonCodec implements ApplicationCodec {

    private final Jsonb jsonb =
            JsonbBuilder.create(
                    new JsonbConfig()
                            .withEncoding(StandardCharsets.UTF_8.name())
                            .withSerializers(new RefSerializer()));

    private final Shapes shapes = new Shapes();

    @Override
    protected byte[] write(Object value) {
        try {
            return Utf8.ofJson(jsonb.toJson(value));
        } catch (JsonbException e) {
            throw unwritable(value.getClass(), root(e));
        } catch (RuntimeException | StackOverflowError e) {
            throw unwritable(value.getClass(), e);
        }
    }

    @Override
    protected @Nullable Object read(byte[] utf8, Type type) {
        try {
            // JSON-B silently truncates numbers that do not fit, so check them first.
            byte[] fitted = Json.fitted(utf8, shapes.of(type));
            return jsonb.fromJson(new ByteArrayInputStream(fitted), type);
        } catch (JsonbException e) {
            throw unreadable(type, utf8, root(e));
        } catch (RuntimeException | StackOverflowError e) {
            throw unreadable(type, utf8, e);
        }
    }

    /** Returns the innermost cause with a message, because JSON-B wraps the real error. */
    private static Throwable root(Throwable e) {
        Throwable at = e;
        while (at.getCause() != null && at.getCause().getMessage() != null) {
            at = at.getCause();
        }
        return at;
    }

    @Override
    public void close() {
        try {
            jsonb.close();
        } catch (Exception e) {
            System.getLogger(JsonbCodec.class.getName())
                    .log(System.Logger.Level.WARNING, "JSON-B did not close", e);
        }
    }

    @Override
    public String toString() {
        return "JSON-B codec (" + jsonb.getClass().getName() + ")";
    }
}
