package io.mpreg.api.cdi.cache;

import io.mpreg.api.cache.CacheClient;
import io.mpreg.api.cache.MpregInvalidate;
import io.mpreg.api.cdi.expression.KeyExpression;
import io.mpreg.api.transaction.DeferredOperation.Scope;
import java.lang.reflect.Method;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The parsed {@link MpregInvalidate} annotation of a method.
 *
 * @param region the region of the entries
 * @param keys the keys to invalidate
 * @param patterns the key patterns to invalidate
 * @param tags the tags to invalidate
 * @param all whether to invalidate the whole region
 * @param carried the names of the carried values in its expressions
 */
record InvalidatingMethod(
        String region,
        List<KeyExpression> keys,
        List<KeyExpression> patterns,
        List<KeyExpression> tags,
        boolean all,
        List<String> carried) {

    private InvalidatingMethod(
            String region,
            List<KeyExpression> keys,
            List<KeyExpression> patterns,
            List<KeyExpression> tags,
            boolean all) {
        this(
                region,
                keys,
                patterns,
                tags,
                all,
                KeyExpression.carried(
                        Stream.of(keys, patterns, tags).flatMap(List::stream).toList()));
    }

    /**
     * Parses the annotation of a method.
     *
     * @throws IllegalArgumentException if the annotation is invalid
     */
    static InvalidatingMethod of(Method method, MpregInvalidate annotation) {
        boolean nothing =
                annotation.key().length == 0
                        && annotation.pattern().length == 0
                        && annotation.tag().length == 0
                        && !annotation.all();
        return new InvalidatingMethod(
                annotation.region(),
                nothing
                        ? List.of(KeyExpression.ofAll(method))
                        : CachedMethod.expressions(annotation.key(), method),
                CachedMethod.expressions(annotation.pattern(), method),
                CachedMethod.expressions(annotation.tag(), method),
                annotation.all());
    }

    /** Invalidates the entries for a call with these arguments. */
    void run(CacheClient cache, @Nullable Object[] arguments) {
        forEach(
                arguments,
                (scope, selector) -> {
                    switch (scope) {
                        case PATTERN -> cache.invalidatePattern(selector);
                        case TAG -> cache.invalidateTag(selector);
                        default -> cache.invalidate(selector);
                    }
                });
    }

    /** Passes each key, pattern and tag of a call with these arguments to an action. */
    void forEach(@Nullable Object[] arguments, BiConsumer<Scope, String> action) {
        if (all) {
            action.accept(Scope.PATTERN, "#");
            return;
        }
        keys.forEach(key -> action.accept(Scope.KEY, key.key(arguments)));
        patterns.forEach(pattern -> action.accept(Scope.PATTERN, pattern.key(arguments)));
        tags.forEach(tag -> action.accept(Scope.TAG, tag.plain(arguments)));
    }
}
