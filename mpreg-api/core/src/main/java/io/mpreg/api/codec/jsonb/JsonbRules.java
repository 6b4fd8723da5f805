package io.mpreg.api.codec.jsonb;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.codec.ApplicationCodec;
import io.mpreg.api.codec.mapping.ClassModel;
import io.mpreg.api.codec.mapping.Converter;
import io.mpreg.api.codec.mapping.GenericTypes;
import io.mpreg.api.codec.mapping.MappingRules;
import io.mpreg.api.codec.mapping.Property;
import io.mpreg.api.codec.mapping.Subtypes;
import io.mpreg.api.codec.mapping.TypeKind;
import io.mpreg.wire.json.JsonException;
import jakarta.json.bind.JsonbConfig;
import jakarta.json.bind.annotation.JsonbCreator;
import jakarta.json.bind.annotation.JsonbNillable;
import jakarta.json.bind.annotation.JsonbProperty;
import jakarta.json.bind.annotation.JsonbPropertyOrder;
import jakarta.json.bind.annotation.JsonbSubtype;
import jakarta.json.bind.annotation.JsonbTransient;
import jakarta.json.bind.annotation.JsonbTypeInfo;
import jakarta.json.bind.annotation.JsonbVisibility;
import jakarta.json.bind.config.PropertyNamingStrategy;
import jakarta.json.bind.config.PropertyOrderStrategy;
import jakarta.json.bind.config.PropertyVisibilityStrategy;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * The mapping rules that JSON-B annotations and a {@code JsonbConfig} define. They belong to one
 * application and hold its classes.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
@ApiStatus.Internal
public final class JsonbRules extends MappingRules {

    private static final String CONSTRUCTOR_PROPERTIES = "java.beans.ConstructorProperties";

    private final JsonbConfig config = new JsonbConfig();
    private final JsonbConverters converters;
    private final Map<Class<?>, ClassModel> models = new ConcurrentHashMap<>();
    private final Map<Type, Optional<Converter>> writers = new ConcurrentHashMap<>();
    private final Map<Type, Optional<Converter>> readers = new ConcurrentHashMap<>();

    /**
     * Creates the rules.
     *
     * @param settings a {@code JsonbConfig}, or null for the defaults; untyped for callers that
     *     must load without JSON-B
     * @param factory creates the adapters and serializers that annotations name
     */
    public JsonbRules(@Nullable Object settings, Function<Class<?>, Object> factory) {
        if (settings != null) {
            ((JsonbConfig) settings).getAsMap().forEach(config::setProperty);
        }
        Object encoding = config.getProperty(JsonbConfig.ENCODING).orElse("UTF-8");
        if (!encoding.toString().matches("(?i)UTF-?8")) {
            throw invalid(JsonbConfig.ENCODING, encoding, "payloads are always UTF-8");
        }
        translate("validated");
        converters = new JsonbConverters(config, factory);
    }

    private static MpregException invalid(String key, Object value, String reason) {
        return MpregException.of(
                ErrorCode.BAD_CONFIGURATION,
                key + " is '" + value + "', but " + reason + "; remove it from the JsonbConfig");
    }

    static Object construct(Class<?> type) {
        Converter.Step<Class<?>> create =
                one -> {
                    Constructor<?> constructor = one.getDeclaredConstructor();
                    constructor.trySetAccessible();
                    return constructor.newInstance();
                };
        return Objects.requireNonNull(create.run(type));
    }

    /** Creates the codec of these rules, with the provider of the calling thread. */
    public ApplicationCodec codec() {
        return new JsonbCodec(this);
    }

    JsonbConverters converters() {
        return converters;
    }

    @Override
    public ClassModel model(Class<?> type) {
        ClassModel known = models.get(type);
        return known != null
                ? known
                : models.computeIfAbsent(type, absent -> new ClassModel(type, this));
    }

    @Override
    public @Nullable Converter converter(Type type, boolean writing) {
        Map<Type, Optional<Converter>> all = writing ? writers : readers;
        Optional<Converter> known = all.get(type);
        return (known != null
                        ? known
                        : all.computeIfAbsent(type, absent -> converters.ofType(type, writing)))
                .orElse(null);
    }

    @Override
    @SuppressWarnings("deprecation") // JsonbProperty.nillable still acts
    protected Property.@Nullable Style style(
            Class<?> owner, String name, List<AnnotatedElement> annotated, boolean writing) {
        if (AnnotationSearch.find(JsonbTransient.class, annotated).isPresent()) {
            return null;
        }
        Optional<JsonbProperty> property = AnnotationSearch.find(JsonbProperty.class, annotated);
        boolean nulls =
                AnnotationSearch.find(JsonbNillable.class, annotated)
                        .map(JsonbNillable::value)
                        .or(() -> property.map(JsonbProperty::nillable))
                        .or(
                                () ->
                                        AnnotationSearch.find(JsonbNillable.class, owner)
                                                .map(JsonbNillable::value))
                        .orElse(isSet(JsonbConfig.NULL_VALUES));
        return new Property.Style(
                property.map(JsonbProperty::value)
                        .filter(given -> !given.isEmpty())
                        .orElseGet(() -> translate(name)),
                nulls,
                converters.ofMember(owner, annotated, writing));
    }

    private boolean isSet(String key) {
        return config.getProperty(key).orElse(false).equals(true);
    }

    private Object naming() {
        return config.getProperty(JsonbConfig.PROPERTY_NAMING_STRATEGY)
                .orElse(PropertyNamingStrategy.IDENTITY);
    }

    boolean areDefault() {
        return config.getAsMap().isEmpty();
    }

    boolean ignoresCase() {
        return naming().equals(PropertyNamingStrategy.CASE_INSENSITIVE);
    }

    private String translate(String name) {
        if (naming() instanceof PropertyNamingStrategy own) {
            return own.translateName(name);
        }
        String capital =
                name.isEmpty() ? name : Character.toUpperCase(name.charAt(0)) + name.substring(1);
        return switch (naming().toString()) {
            case PropertyNamingStrategy.IDENTITY, PropertyNamingStrategy.CASE_INSENSITIVE -> name;
            case PropertyNamingStrategy.LOWER_CASE_WITH_DASHES ->
                    separate(name, "-").toLowerCase(Locale.ROOT);
            case PropertyNamingStrategy.LOWER_CASE_WITH_UNDERSCORES ->
                    separate(name, "_").toLowerCase(Locale.ROOT);
            case PropertyNamingStrategy.UPPER_CAMEL_CASE -> capital;
            case PropertyNamingStrategy.UPPER_CAMEL_CASE_WITH_SPACES -> separate(capital, " ");
            default ->
                    throw invalid(
                            JsonbConfig.PROPERTY_NAMING_STRATEGY,
                            naming(),
                            "JSON-B has no such strategy");
        };
    }

    private static String separate(String name, String separator) {
        return name.replaceAll("(?<=\\p{Ll})(?=\\p{Lu})", separator);
    }

    /** Superclasses come first; within a class, the listed properties precede the sorted rest. */
    @Override
    protected void arrange(Class<?> type, List<Property> written) {
        Function<Property, Class<?>> owner =
                property ->
                        property.member().getDeclaringClass().isInterface()
                                ? type
                                : property.member().getDeclaringClass();
        boolean reverse =
                config.getProperty(JsonbConfig.PROPERTY_ORDER_STRATEGY)
                        .orElse("")
                        .equals(PropertyOrderStrategy.REVERSE);
        written.sort(
                Comparator.<Property>comparingInt(
                                property -> GenericTypes.hierarchy(owner.apply(property)).size())
                        .thenComparingInt(
                                property ->
                                        AnnotationSearch.find(
                                                        JsonbPropertyOrder.class,
                                                        owner.apply(property))
                                                .map(
                                                        order ->
                                                                List.of(order.value())
                                                                        .indexOf(
                                                                                property
                                                                                        .javaName()))
                                                .filter(index -> index >= 0)
                                                .orElse(Integer.MAX_VALUE))
                        .thenComparing(
                                Property::name,
                                reverse
                                        ? Comparator.<String>reverseOrder()
                                        : Comparator.<String>naturalOrder()));
    }

    @Override
    protected Object emptyMap(Class<?> key) {
        return model(key).kind() == TypeKind.OBJECT ? List.of() : Map.of();
    }

    /** Every number is a {@code BigDecimal}, as the provider reads it. */
    @Override
    protected Object untyped(Object tree) {
        if (tree instanceof Map<?, ?> fields) {
            Map<Object, @Nullable Object> map = new LinkedHashMap<>();
            fields.forEach((name, item) -> map.put(name, item == null ? null : untyped(item)));
            return map;
        }
        if (tree instanceof List<?> items) {
            List<@Nullable Object> list = new ArrayList<>(items.size());
            items.forEach(item -> list.add(item == null ? null : untyped(item)));
            return list;
        }
        return tree instanceof Long whole ? BigDecimal.valueOf(whole) : tree;
    }

    private Optional<Object> visibility(Class<?> owner) {
        return AnnotationSearch.find(JsonbVisibility.class, owner)
                .map(named -> construct(named.value()))
                .or(() -> config.getProperty(JsonbConfig.PROPERTY_VISIBILITY_STRATEGY));
    }

    @Override
    protected boolean infersAccess(Class<?> type) {
        return visibility(type).isEmpty();
    }

    @Override
    protected @Nullable Member visible(
            Class<?> owner, @Nullable Method method, @Nullable Field field) {
        if (!(visibility(owner).orElse(null) instanceof PropertyVisibilityStrategy strategy)) {
            return super.visible(owner, method, field);
        }
        if (method != null && strategy.isVisible(method)) {
            return method;
        }
        return field != null && strategy.isVisible(field) ? field : null;
    }

    @Override
    protected @Nullable Executable creator(Class<?> type) {
        List<Executable> all = new ArrayList<>(List.of(type.getDeclaredConstructors()));
        List<Executable> described =
                all.stream()
                        .filter(
                                one ->
                                        AnnotationSearch.value(CONSTRUCTOR_PROPERTIES, List.of(one))
                                                .isPresent())
                        .toList();
        Arrays.stream(type.getDeclaredMethods())
                .filter(one -> Modifier.isStatic(one.getModifiers()))
                .forEach(all::add);
        return all.stream()
                .filter(one -> AnnotationSearch.find(JsonbCreator.class, List.of(one)).isPresent())
                .findFirst()
                .orElse(described.size() == 1 ? described.get(0) : null);
    }

    @Override
    protected String parameterName(Executable creator, int index) {
        return AnnotationSearch.value(CONSTRUCTOR_PROPERTIES, List.of(creator))
                .map(names -> ((String[]) names)[index])
                .orElseGet(() -> super.parameterName(creator, index));
    }

    @Override
    protected Subtypes subtypes(Class<?> type) {
        List<Class<?>> downwards = new ArrayList<>(GenericTypes.hierarchy(type));
        Collections.reverse(downwards);
        String key = null;
        Map<String, String> tags = new LinkedHashMap<>();
        Map<String, Class<?>> cases = new TreeMap<>();
        for (Class<?> above : downwards) {
            JsonbTypeInfo info = above.getDeclaredAnnotation(JsonbTypeInfo.class);
            if (info != null) {
                key = info.key().isEmpty() ? Subtypes.KEY : info.key();
                for (JsonbSubtype subtype : info.value()) {
                    if (subtype.type() == type
                            || (subtype.type().isAssignableFrom(type) && !tags.containsKey(key))) {
                        tags.put(key, subtype.alias());
                    }
                    if (above == type) {
                        cases.put(subtype.alias(), subtype.type());
                    }
                }
            }
        }
        if (key != null) {
            return new Subtypes(key, cases, tags, true, Set.of());
        }
        // An application that converts a sealed type itself has a discriminator of its own.
        return downwards.stream()
                        .anyMatch(above -> above.isSealed() && converter(above, false) != null)
                ? Subtypes.NONE
                : super.subtypes(type);
    }

    @Override
    protected Map<?, ?> fields(ClassModel model, Map<?, ?> object) {
        Map<?, ?> fields = ignoresCase() ? respelled(model, object) : object;
        if (isSet(JsonbConfig.CREATOR_PARAMETERS_REQUIRED)) {
            for (Property parameter : model.parameters()) {
                if (!fields.containsKey(parameter.name())) {
                    throw new JsonException("the field is required").in(parameter.name());
                }
            }
        }
        if (isSet("jsonb.fail-on-unknown-properties")) {
            for (Object name : fields.keySet()) {
                if (!model.knows(name) && !model.subtypes().tags().containsKey(name)) {
                    throw new JsonException("the field is unknown").in(name.toString());
                }
            }
        }
        return fields;
    }

    private static Map<?, ?> respelled(ClassModel model, Map<?, ?> object) {
        Map<String, String> names = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        model.read().forEach(property -> names.put(property.name(), property.name()));
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        object.forEach(
                (name, value) ->
                        fields.put(names.getOrDefault(name.toString(), name.toString()), value));
        return fields;
    }
}
