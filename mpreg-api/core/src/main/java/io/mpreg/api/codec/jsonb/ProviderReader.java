package io.mpreg.api.codec.jsonb;

import io.mpreg.api.codec.mapping.GenericTypes;
import io.mpreg.wire.json.JsonTokens;
import jakarta.json.bind.Jsonb;
import jakarta.json.bind.JsonbException;
import jakarta.json.stream.JsonParser;
import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Gives a checked text to the JSON-B provider. Yasson takes its tokens, which saves parsing it a
 * second time. Other providers get the text, and so does Yasson for a long text, or a type whose
 * deserializers need more than tokens.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class ProviderReader {

    private final Jsonb jsonb;
    private final @Nullable Method fromParser;
    private final Set<Type> needText = ConcurrentHashMap.newKeySet();

    ProviderReader(Jsonb jsonb) {
        this.jsonb = jsonb;
        this.fromParser = fromParser(jsonb);
    }

    /* The method of YassonJsonb, an interface that servers hide from applications. */
    private static @Nullable Method fromParser(Jsonb jsonb) {
        try {
            Method method = jsonb.getClass().getMethod("fromJson", JsonParser.class, Type.class);
            return method.trySetAccessible() ? method : null;
        } catch (NoSuchMethodException e) {
            return null;
        }
    }

    /**
     * Returns the value of a type.
     *
     * @throws RuntimeException if the provider fails
     */
    @Nullable Object read(JsonTokens tokens, Type type) {
        if (fromParser != null
                && !tokens.isTruncated()
                && !needText.contains(GenericTypes.canonical(type))) {
            TokenParser parser = new TokenParser(tokens);
            try {
                Object value = fromParser.invoke(jsonb, parser, type);
                if (!parser.wasInsufficient()) {
                    return value;
                }
            } catch (ReflectiveOperationException e) {
                if (e.getCause() instanceof Error error) {
                    throw error;
                }
                if (!parser.wasInsufficient()) {
                    throw new JsonbException("the provider cannot read it", e.getCause());
                }
            }
            needText.add(GenericTypes.canonical(type));
        }
        return jsonb.fromJson(new String(tokens.utf8(), StandardCharsets.UTF_8), type);
    }
}
