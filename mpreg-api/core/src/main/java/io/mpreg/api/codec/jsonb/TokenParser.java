package io.mpreg.api.codec.jsonb;

import io.mpreg.wire.json.JsonTokens;
import jakarta.json.JsonArray;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import jakarta.json.stream.JsonLocation;
import jakarta.json.stream.JsonParser;
import java.math.BigDecimal;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A parser over the tokens of a checked text. It has events and scalars, which is all that the
 * mapping of ordinary classes needs. Anything else {@linkplain #wasInsufficient fails}.
 *
 * <p><b>Threads.</b> Not thread-safe.
 */
final class TokenParser implements JsonParser {

    private final JsonTokens tokens;
    private int at = -1;
    private boolean insufficient;

    TokenParser(JsonTokens tokens) {
        this.tokens = tokens;
    }

    /** Returns whether it was asked for more than it has, even if that failure was caught. */
    boolean wasInsufficient() {
        return insufficient;
    }

    @Override
    public boolean hasNext() {
        return at + 1 < tokens.size();
    }

    @Override
    public Event next() {
        if (!hasNext()) {
            throw new NoSuchElementException();
        }
        return event(++at);
    }

    @Override
    public @Nullable Event currentEvent() {
        return at < 0 ? null : event(at);
    }

    private Event event(int index) {
        return switch (tokens.kind(index)) {
            case START_OBJECT -> Event.START_OBJECT;
            case END_OBJECT -> Event.END_OBJECT;
            case START_ARRAY -> Event.START_ARRAY;
            case END_ARRAY -> Event.END_ARRAY;
            case NAME -> Event.KEY_NAME;
            case STRING -> Event.VALUE_STRING;
            case NUMBER -> Event.VALUE_NUMBER;
            case TRUE -> Event.VALUE_TRUE;
            case FALSE -> Event.VALUE_FALSE;
            case NULL -> Event.VALUE_NULL;
        };
    }

    @Override
    public String getString() {
        Object value = at < 0 ? null : tokens.value(at);
        if (value == null) {
            throw new IllegalStateException(currentEvent() + " has no text");
        }
        return value.toString();
    }

    @Override
    public boolean isIntegralNumber() {
        return getBigDecimal().scale() == 0;
    }

    @Override
    public int getInt() {
        return (int) getLong();
    }

    @Override
    public long getLong() {
        return number() instanceof Long whole ? whole : getBigDecimal().longValue();
    }

    @Override
    public BigDecimal getBigDecimal() {
        return number() instanceof Long whole
                ? BigDecimal.valueOf(whole)
                : new BigDecimal(getString());
    }

    private @Nullable Object number() {
        if (currentEvent() != Event.VALUE_NUMBER) {
            throw new IllegalStateException(currentEvent() + " is no number");
        }
        return tokens.value(at);
    }

    @Override
    public void skipObject() {
        skip(Event.START_OBJECT, Event.END_OBJECT);
    }

    @Override
    public void skipArray() {
        skip(Event.START_ARRAY, Event.END_ARRAY);
    }

    /* Providers of JSON-P differ in what they skip from other places. */
    private void skip(Event start, Event end) {
        if (currentEvent() != start) {
            throw lack();
        }
        for (int depth = 1; depth > 0; ) {
            Event event = next();
            depth += event == start ? 1 : event == end ? -1 : 0;
        }
    }

    @Override
    public JsonLocation getLocation() {
        throw lack();
    }

    @Override
    public JsonValue getValue() {
        throw lack();
    }

    @Override
    public JsonObject getObject() {
        throw lack();
    }

    @Override
    public JsonArray getArray() {
        throw lack();
    }

    @Override
    public Stream<JsonValue> getValueStream() {
        throw lack();
    }

    @Override
    public Stream<Map.Entry<String, JsonValue>> getObjectStream() {
        throw lack();
    }

    @Override
    public Stream<JsonValue> getArrayStream() {
        throw lack();
    }

    private UnsupportedOperationException lack() {
        insufficient = true;
        return new UnsupportedOperationException("this value is read again, from its text");
    }

    @Override
    public void close() {}
}
