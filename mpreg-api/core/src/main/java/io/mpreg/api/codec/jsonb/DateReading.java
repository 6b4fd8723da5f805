package io.mpreg.api.codec.jsonb;

import io.mpreg.api.codec.mapping.Converter;
import io.mpreg.wire.json.JsonException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The provider's own reading of a date or time, which would keep one item of an array.
 *
 * @param provider the provider's conversion
 */
record DateReading(Converter.Step<Object> provider) implements Converter.Step<Object> {

    /** Returns the provider's conversion of a type, with this check if it reads a date. */
    static Converter checking(Converter provided, Class<?> type, boolean writing) {
        return writing || !JsonbConverters.isDate(type)
                ? provided
                : new Converter(null, new DateReading(provided.step()));
    }

    @Override
    public @Nullable Object apply(Object tree) throws Exception {
        if (tree instanceof List<?> items && items.size() > 1) {
            throw JsonException.severalValues();
        }
        return provider.apply(tree);
    }
}
