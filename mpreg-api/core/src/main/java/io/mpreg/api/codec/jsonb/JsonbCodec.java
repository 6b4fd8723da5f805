package io.mpreg.api.codec.jsonb;

import io.mpreg.api.codec.ApplicationCodec;
import io.mpreg.api.codec.JsonCodec;
import io.mpreg.api.codec.WrittenField;
import io.mpreg.api.codec.mapping.ForeignObjects;
import io.mpreg.api.codec.mapping.GenericTypes;
import io.mpreg.api.codec.mapping.Subtypes;
import io.mpreg.api.codec.mapping.TreeReader;
import io.mpreg.api.codec.mapping.TreeWriter;
import io.mpreg.api.codec.mapping.WrittenFields;
import io.mpreg.wire.json.Json;
import io.mpreg.wire.json.JsonException;
import io.mpreg.wire.json.JsonShape;
import io.mpreg.wire.json.JsonTokens;
import io.mpreg.wire.json.Utf8;
import jakarta.json.bind.Jsonb;
import jakarta.json.bind.JsonbConfig;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The codec that uses JSON-B, with one {@code Jsonb} per application.
 *
 * <p>Plain records take a prepared path with the same results. The provider converts every other
 * value that it can convert without loss. MPREG maps the others, such as sealed types, under the
 * same annotations and settings. A client outside a server passes its own settings like this:
 *
 * <pre>{@code
 * options.codec(new JsonbCodec(new JsonbConfig().withNullValues(true)))
 * }</pre>
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class JsonbCodec extends JsonCodec implements ApplicationCodec {

    private final JsonbRules rules;
    private final Jsonb jsonb;
    private final ProviderLimits limits;
    private final RecordPlans plans;
    private final Shapes shapes;
    private final ProviderReader provider;
    private final TreeReader reader;
    private final ForeignObjects foreign;

    /** The shape of each type that the provider reads, and empty for the other types. */
    private final Map<Type, Optional<JsonShape>> provided = new ConcurrentHashMap<>();

    /** Creates a codec with the default settings. */
    public JsonbCodec() {
        this(new JsonbConfig());
    }

    /**
     * Creates a codec with a copy of an application's settings.
     *
     * @throws io.mpreg.api.MpregConfigException for an encoding other than UTF-8, or an unknown
     *     naming strategy
     * @since 0.3
     */
    public JsonbCodec(JsonbConfig config) {
        this(new JsonbRules(config, JsonbRules::construct));
    }

    JsonbCodec(JsonbRules rules) {
        this.rules = rules;
        this.jsonb = rules.converters().open();
        this.limits = new ProviderLimits(rules);
        this.plans = new RecordPlans(rules, jsonb);
        this.shapes = new Shapes(rules);
        this.provider = new ProviderReader(jsonb);
        this.reader = new TreeReader(rules);
        this.foreign = new ForeignObjects(rules);
    }

    @Override
    public Optional<List<WrittenField>> fields(Class<?> type) {
        return WrittenFields.of(type, rules);
    }

    @Override
    protected byte[] write(Object value) {
        byte[] planned = plans.write(value);
        if (planned != null) {
            return planned;
        }
        try {
            if (limits.writes(value)) {
                return Utf8.ofJson(jsonb.toJson(value));
            }
        } catch (RuntimeException | StackOverflowError e) {
            // The mapping either succeeds, or names the member and the remedy.
            Object tree = TreeWriter.write(value, rules);
            limits.misjudged();
            return Json.write(tree);
        }
        return Json.write(TreeWriter.write(value, rules));
    }

    @Override
    protected byte[] writeCompatibly(Object value) {
        try {
            return Utf8.ofJson(jsonb.toJson(value));
        } catch (RuntimeException | StackOverflowError refusedThen) {
            return write(value);
        }
    }

    @Override
    protected @Nullable Object read(byte[] utf8, Type type) {
        Object planned = plans.read(utf8, type);
        Object value = planned != null ? planned : convert(utf8, type);
        foreign.check(utf8, type);
        return value;
    }

    private @Nullable Object convert(byte[] utf8, Type type) {
        Optional<JsonShape> shape =
                provided.computeIfAbsent(
                        GenericTypes.canonical(type),
                        key -> limits.reads(key) ? Optional.of(shapes.of(key)) : Optional.empty());
        if (shape.isPresent()) {
            // JSON-B silently truncates numbers that do not fit, so check them first.
            JsonTokens fitted;
            try {
                fitted = Json.fitted(utf8, shape.get());
            } catch (JsonException e) {
                if (!e.place().endsWith(Subtypes.KEY)) {
                    throw e;
                }
                return reader.read(tree(utf8, type), type);
            }
            try {
                return provider.read(fitted, type);
            } catch (RuntimeException | StackOverflowError e) {
                // The mapping below either succeeds, or names the member and the remedy.
            }
        }
        return reader.read(tree(utf8, type), type);
    }

    @Override
    public void close() {
        rules.converters().close();
    }

    @Override
    public String toString() {
        return "JSON-B codec (" + jsonb.getClass().getName() + ")";
    }
}
