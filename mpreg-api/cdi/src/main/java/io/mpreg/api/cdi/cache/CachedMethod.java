package io.mpreg.api.cdi.cache;

import io.mpreg.api.cache.MpregCached;
import io.mpreg.api.cache.PutOptions;
import io.mpreg.api.cdi.definition.DefinitionErrors;
import io.mpreg.api.cdi.definition.MethodSignature;
import io.mpreg.api.cdi.expression.KeyExpression;
import io.mpreg.api.codec.mapping.GenericTypes;
import io.mpreg.wire.DurationText;
import io.mpreg.wire.cache.EntryOrigin;
import jakarta.enterprise.inject.spi.AnnotatedType;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The parsed {@link MpregCached} annotation of a method.
 *
 * @param place the method's readable name
 * @param thrown the exceptions that it declares
 * @param region the region of the entry
 * @param key the key of the entry
 * @param mistake present if the key is a constant that names a parameter
 * @param options the options with the time to live
 * @param tags the tags of the entry
 * @param dependsOn the keys that the entry depends on
 * @param type the type that cached results are converted to
 * @param origin the {@link EntryOrigin} of the results of this method in this bean class
 * @param async whether the method returns a stage of the result
 * @param optional whether the method returns an {@code Optional} of the result
 * @param cacheNull whether null is cached
 * @param carried the names of the carried values in its expressions
 * @param latest the options of the latest call, which most calls can reuse
 */
record CachedMethod(
        String place,
        List<Class<?>> thrown,
        String region,
        KeyExpression key,
        Optional<MistakenKey> mistake,
        PutOptions options,
        List<KeyExpression> tags,
        List<KeyExpression> dependsOn,
        Type type,
        String origin,
        boolean async,
        boolean optional,
        boolean cacheNull,
        List<String> carried,
        AtomicReference<@Nullable Marked> latest) {

    /** The values that are stored as null. */
    private static final Map<Type, Object> EMPTY =
            Map.of(
                    OptionalInt.class, OptionalInt.empty(),
                    OptionalLong.class, OptionalLong.empty(),
                    OptionalDouble.class, OptionalDouble.empty());

    /**
     * The options with the origin of calls of one {@linkplain KeyExpression#distinction
     * distinction}.
     */
    record Marked(long distinction, String origin, PutOptions options) {}

    /**
     * Parses the annotation of a method that a bean class declares or inherits.
     *
     * @throws IllegalArgumentException if the annotation is invalid
     */
    static CachedMethod of(AnnotatedType<?> bean, Method method, MpregCached annotation) {
        Class<?> returned = method.getReturnType();
        if (returned == void.class || returned == Void.class) {
            throw new IllegalArgumentException("it returns nothing that could be cached");
        }
        boolean async = returned == CompletionStage.class || returned == CompletableFuture.class;
        Type result = resultType(bean, method);
        Type inner = async ? argument(result) : result;
        boolean optional = MethodSignature.erased(inner) == Optional.class;
        PutOptions options = PutOptions.NONE;
        if (!annotation.ttl().isEmpty()) {
            options = options.timeToLive(duration(annotation.ttl()));
        }
        Type type = optional ? argument(inner) : inner;
        // A changed key expression may give an old key another meaning.
        String identity =
                bean.getJavaClass().getName()
                        + " "
                        + method.getName()
                        + Arrays.toString(method.getParameterTypes())
                        + annotation.key();
        KeyExpression key =
                annotation.key().isEmpty()
                        ? KeyExpression.ofAll(method)
                        : KeyExpression.parse(annotation.key(), method);
        List<KeyExpression> tags = expressions(annotation.tags(), method);
        List<KeyExpression> dependsOn = expressions(annotation.dependsOn(), method);
        return new CachedMethod(
                DefinitionErrors.name(method),
                List.of(method.getExceptionTypes()),
                annotation.region(),
                key,
                MistakenKey.of(annotation.key(), method),
                options,
                tags,
                dependsOn,
                type,
                EntryOrigin.ofMethod(identity, type),
                async,
                optional,
                annotation.cacheNull(),
                KeyExpression.carried(
                        Stream.of(List.of(key), tags, dependsOn).flatMap(List::stream).toList()),
                new AtomicReference<>());
    }

    /** Returns the result type with the type arguments that the bean gives the declaring class. */
    private static Type resultType(AnnotatedType<?> bean, Method method) {
        for (Type owner : bean.getTypeClosure()) {
            if (GenericTypes.raw(owner) == method.getDeclaringClass()) {
                return GenericTypes.resolve(
                        method.getGenericReturnType(), GenericTypes.canonical(owner));
            }
        }
        return method.getGenericReturnType();
    }

    private static Duration duration(String text) {
        try {
            return DurationText.of(text);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "ttl '"
                            + text
                            + "' should be a duration such as 30s or 10m, or 0 for no expiry",
                    e);
        }
    }

    static List<KeyExpression> expressions(String[] texts, Method method) {
        return Arrays.stream(texts).map(text -> KeyExpression.parse(text, method)).toList();
    }

    private static Type argument(Type type) {
        return type instanceof ParameterizedType generic
                ? generic.getActualTypeArguments()[0]
                : Object.class;
    }

    /** Returns the part of the method's result that is cached. */
    @Nullable Object content(@Nullable Object result) {
        return optional && result instanceof Optional<?> held ? held.orElse(null) : result;
    }

    /** Returns the method's result for such a part. */
    @Nullable Object result(@Nullable Object content) {
        if (optional) {
            return Optional.ofNullable(content);
        }
        return content == null ? EMPTY.get(type) : content;
    }

    /** Returns whether the method may throw an exception. */
    boolean mayThrow(Exception failure) {
        return failure instanceof RuntimeException
                || thrown.stream().anyMatch(declared -> declared.isInstance(failure));
    }

    /** Returns the options for caching the result of a call with these arguments. */
    PutOptions options(String application, @Nullable Object[] arguments) {
        long distinction =
                key.distinction(application, arguments)
                        + (mistake.isPresent() ? mistake.get().distinction(arguments) : 0);
        Marked marked = latest.get();
        if (marked == null || marked.distinction() != distinction) {
            String call = EntryOrigin.distinguished(origin, distinction);
            marked = new Marked(distinction, call, EntryOrigin.mark(options, call));
            latest.lazySet(marked);
        }
        if (tags.isEmpty() && dependsOn.isEmpty()) {
            return marked.options();
        }
        return new PutOptions(
                options.timeToLive(),
                EntryOrigin.with(
                        new HashSet<>(tags.stream().map(tag -> tag.plain(arguments)).toList()),
                        marked.origin()),
                new HashSet<>(dependsOn.stream().map(key -> key.key(arguments)).toList()),
                options.cost(),
                options.ifAbsent());
    }
}
