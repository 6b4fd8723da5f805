package io.mpreg.api.codec.jsonb;

import io.mpreg.api.Ulid;
import io.mpreg.api.codec.mapping.Converter;
import io.mpreg.api.codec.mapping.GenericTypes;
import io.mpreg.api.codec.mapping.SqlDates;
import io.mpreg.wire.json.Json;
import io.mpreg.wire.json.Scalars;
import io.mpreg.wire.json.Utf8;
import jakarta.json.JsonValue;
import jakarta.json.bind.Jsonb;
import jakarta.json.bind.JsonbBuilder;
import jakarta.json.bind.JsonbConfig;
import jakarta.json.bind.adapter.JsonbAdapter;
import jakarta.json.bind.annotation.JsonbDateFormat;
import jakarta.json.bind.annotation.JsonbNumberFormat;
import jakarta.json.bind.annotation.JsonbTypeAdapter;
import jakarta.json.bind.annotation.JsonbTypeDeserializer;
import jakarta.json.bind.annotation.JsonbTypeSerializer;
import jakarta.json.bind.config.BinaryDataStrategy;
import jakarta.json.bind.serializer.JsonbDeserializer;
import jakarta.json.bind.serializer.JsonbSerializer;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.nio.charset.StandardCharsets;
import java.text.DecimalFormat;
import java.text.DecimalFormatSymbols;
import java.time.Year;
import java.time.ZoneOffset;
import java.time.temporal.TemporalAccessor;
import java.util.Arrays;
import java.util.Calendar;
import java.util.Date;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SimpleTimeZone;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The adapters, serializers and formats of an application, and the {@code Jsonb} instances that run
 * them. Nothing is instantiated before a value is converted, so types can be checked during
 * deployment.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class JsonbConverters {

    private final JsonbConfig config;
    private final Function<Class<?>, Object> factory;
    private final Map<Class<?>, Object> components = new ConcurrentHashMap<>();

    /** The main instance, and one for each date format or serializer that annotates a member. */
    private final Map<Object, Jsonb> instances = new ConcurrentHashMap<>();

    private volatile @Nullable ClassLoader loader;

    JsonbConverters(JsonbConfig config, Function<Class<?>, Object> factory) {
        this.config = config;
        this.factory = factory;
    }

    /** Creates the main instance. Later ones find their provider through the same class loader. */
    Jsonb open() {
        loader = Thread.currentThread().getContextClassLoader();
        return jsonb();
    }

    private Jsonb create(JsonbConfig settings) {
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(loader);
        try {
            return JsonbBuilder.create(settings);
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    private Jsonb jsonb() {
        return jsonb(this, unchanged -> {});
    }

    private Jsonb jsonb(Object key, Consumer<JsonbConfig> change) {
        return instances.computeIfAbsent(
                key,
                absent -> {
                    JsonbConfig copy = new JsonbConfig();
                    config.getAsMap().forEach(copy::setProperty);
                    change.accept(copy);
                    return create(
                            copy.withEncoding(StandardCharsets.UTF_8.name())
                                    .withSerializers(new RefSerializer()));
                });
    }

    private Jsonb jsonb(Class<?> serializer, Type member) {
        return jsonb(
                List.of(serializer, member),
                new MemberSerializer(component(serializer), member)::register);
    }

    private Object component(Class<?> type) {
        return components.computeIfAbsent(type, factory);
    }

    /** Returns the conversion that the application or JSON-B defines for a type. */
    Optional<Converter> ofType(Type type, boolean writing) {
        Class<?> raw = GenericTypes.raw(type);
        Converter provided = provided(this::jsonb, type, writing);
        boolean serialized =
                writing
                        ? AnnotationSearch.find(JsonbTypeSerializer.class, raw).isPresent()
                                || configured(JsonbConfig.SERIALIZERS, JsonbSerializer.class, type)
                                        .isPresent()
                        : AnnotationSearch.find(JsonbTypeDeserializer.class, raw).isPresent()
                                || configured(
                                                JsonbConfig.DESERIALIZERS,
                                                JsonbDeserializer.class,
                                                type)
                                        .isPresent();
        if (serialized) {
            return Optional.of(provided);
        }
        return AnnotationSearch.find(JsonbTypeAdapter.class, raw)
                .map(named -> adapter(named.value(), () -> component(named.value()), writing))
                .or(
                        () ->
                                configured(JsonbConfig.ADAPTERS, JsonbAdapter.class, type)
                                        .map(
                                                given ->
                                                        adapter(
                                                                given.getClass(),
                                                                () -> given,
                                                                writing)))
                // An adapter to the adapted type itself would be applied without end.
                .map(
                        adapter ->
                                GenericTypes.raw(Objects.requireNonNull(adapter.target()))
                                                .isAssignableFrom(raw)
                                        ? provided
                                        : adapter)
                .or(() -> standard(provided, raw, writing));
    }

    private Optional<Converter> standard(Converter provided, Class<?> type, boolean writing) {
        if (!isProvided(type, writing)) {
            return Optional.empty();
        }
        Converter own =
                type == Date.class
                        ? new Converter(null, SqlDates.around(provided.step(), writing))
                        : provided;
        return Optional.of(DateReading.checking(own, type, writing));
    }

    /** Returns whether the form of a type depends on the provider or its settings. */
    private boolean isProvided(Class<?> type, boolean writing) {
        if (type == byte[].class) {
            return !config.getProperty(JsonbConfig.BINARY_DATA_STRATEGY)
                            .orElse(BinaryDataStrategy.BYTE)
                            .equals(BinaryDataStrategy.BYTE)
                    || config.getProperty(JsonbConfig.STRICT_IJSON).orElse(false).equals(true);
        }
        boolean mapped =
                config.getProperty("jsonb.user-type-mapping").orElse(null)
                                instanceof Map<?, ?> types
                        && types.containsKey(type);
        return isDate(type)
                || (writing && type == Ulid.class)
                || JsonValue.class.isAssignableFrom(type)
                || (!writing && (mapped || type == SimpleTimeZone.class || type == Number.class));
    }

    /** Returns whether JSON-B's date formats apply to a type. */
    static boolean isDate(Class<?> type) {
        if (type.getPackageName().equals("java.time")) {
            return TemporalAccessor.class.isAssignableFrom(type)
                    && !type.isEnum()
                    && type != Year.class
                    && type != ZoneOffset.class;
        }
        return (Date.class.isAssignableFrom(type) && !type.getName().equals("java.sql.Time"))
                || Calendar.class.isAssignableFrom(type)
                || (!type.isArray() && type.getSimpleName().startsWith("XMLGregorianCalendar"));
    }

    private Optional<Object> configured(String key, Class<?> contract, Type type) {
        Object[] all = (Object[]) config.getProperty(key).orElse(new Object[0]);
        return Stream.concat(
                        Stream.of(type),
                        GenericTypes.hierarchy(GenericTypes.raw(type)).stream()
                                .filter(above -> above != Object.class))
                .flatMap(
                        wanted ->
                                Arrays.stream(all)
                                        .filter(
                                                one ->
                                                        GenericTypes.argument(
                                                                        one.getClass(), contract, 0)
                                                                .equals(wanted)))
                .findFirst();
    }

    /** Returns the conversions that the annotations of a member define. */
    Converter.Lookup ofMember(Class<?> owner, List<AnnotatedElement> member, boolean writing) {
        Optional<Class<?>> serializer =
                writing
                        ? AnnotationSearch.find(JsonbTypeSerializer.class, member)
                                .map(JsonbTypeSerializer::value)
                        : AnnotationSearch.find(JsonbTypeDeserializer.class, member)
                                .map(JsonbTypeDeserializer::value);
        if (serializer.isPresent()) {
            return type ->
                    MemberSerializer.converter(
                            provided(
                                    () -> jsonb(serializer.get(), type),
                                    MemberSerializer.Slot.class,
                                    writing),
                            writing);
        }
        Optional<Converter> adapter =
                AnnotationSearch.find(JsonbTypeAdapter.class, member)
                        .map(
                                named ->
                                        adapter(
                                                named.value(),
                                                () -> component(named.value()),
                                                writing))
                        .or(
                                () ->
                                        AnnotationSearch.value(
                                                        "org.eclipse.yasson.ImplementationClass",
                                                        member)
                                                .map(
                                                        type ->
                                                                new Converter(
                                                                        (Type) type,
                                                                        value -> value)));
        if (adapter.isPresent()) {
            return type -> adapter.get();
        }
        JsonbDateFormat dates =
                AnnotationSearch.find(JsonbDateFormat.class, member)
                        .or(() -> AnnotationSearch.find(JsonbDateFormat.class, owner))
                        .orElse(null);
        JsonbNumberFormat numbers =
                AnnotationSearch.find(JsonbNumberFormat.class, member)
                        .or(() -> AnnotationSearch.find(JsonbNumberFormat.class, owner))
                        .orElse(null);
        return type -> {
            Class<?> raw = GenericTypes.raw(type);
            if (dates != null && isDate(raw)) {
                Supplier<Jsonb> formatting =
                        () ->
                                jsonb(
                                        dates,
                                        copy ->
                                                copy.withDateFormat(
                                                        dates.value(), locale(dates.locale())));
                return DateReading.checking(provided(formatting, raw, writing), raw, writing);
            }
            return numbers != null && isNumber(raw) ? formatted(numbers, raw, writing) : null;
        };
    }

    private static boolean isNumber(Class<?> type) {
        return Scalars.has(type)
                && (type.isPrimitive()
                        ? type != boolean.class && type != char.class
                        : Number.class.isAssignableFrom(type));
    }

    private Converter formatted(JsonbNumberFormat annotation, Class<?> type, boolean writing) {
        return new Converter(
                null,
                value -> {
                    DecimalFormat format =
                            new DecimalFormat(
                                    annotation.value(),
                                    DecimalFormatSymbols.getInstance(locale(annotation.locale())));
                    format.setParseBigDecimal(true);
                    return writing
                            ? format.format(value)
                            : Scalars.of(
                                    value instanceof String text && text.length() <= Json.MAX_DIGITS
                                            ? format.parse(text).toString()
                                            : value,
                                    type);
                });
    }

    private Locale locale(String tag) {
        return tag.equals(JsonbDateFormat.DEFAULT_LOCALE)
                ? (Locale) config.getProperty(JsonbConfig.LOCALE).orElseGet(Locale::getDefault)
                : Locale.forLanguageTag(tag);
    }

    @SuppressWarnings("unchecked") // the adapter is declared for the type of the value
    private static Converter adapter(Class<?> type, Supplier<Object> instance, boolean writing) {
        return new Converter(
                GenericTypes.argument(type, JsonbAdapter.class, 1),
                value -> {
                    JsonbAdapter<Object, Object> adapter =
                            (JsonbAdapter<Object, Object>) instance.get();
                    return writing ? adapter.adaptToJson(value) : adapter.adaptFromJson(value);
                });
    }

    /** Returns a conversion by the provider. The list around the value satisfies strict I-JSON. */
    private static Converter provided(Supplier<Jsonb> jsonb, Type type, boolean writing) {
        Type list =
                GenericTypes.listOf(type instanceof TypeVariable ? GenericTypes.raw(type) : type);
        return new Converter(
                null,
                value -> {
                    List<?> one =
                            writing
                                    ? (List<?>)
                                            Json.parse(
                                                    Utf8.ofJson(
                                                            jsonb.get()
                                                                    .toJson(List.of(value), list)))
                                    : jsonb.get()
                                            .<List<?>>fromJson(
                                                    new String(
                                                            Json.write(List.of(value)),
                                                            StandardCharsets.UTF_8),
                                                    list);
                    return Objects.requireNonNull(one).get(0);
                });
    }

    void close() {
        for (Jsonb jsonb : instances.values()) {
            try {
                jsonb.close();
            } catch (Exception e) {
                System.getLogger(JsonbConverters.class.getName())
                        .log(System.Logger.Level.WARNING, "JSON-B did not close", e);
            }
        }
    }
}
