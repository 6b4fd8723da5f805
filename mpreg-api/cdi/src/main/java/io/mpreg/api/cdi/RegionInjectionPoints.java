package io.mpreg.api.cdi;

import io.mpreg.api.cache.CacheClient;
import io.mpreg.api.cache.MpregCache;
import io.mpreg.api.cache.Region;
import io.mpreg.api.cdi.definition.DefinitionErrors;
import io.mpreg.api.cdi.rewrite.AnnotationRewriter;
import io.mpreg.wire.name.NameGrammar;
import jakarta.enterprise.inject.spi.InjectionPoint;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.lang.reflect.WildcardType;
import java.util.Arrays;
import java.util.List;

/** The application's injection points with {@link Region}. <b>Not</b> thread-safe. */
final class RegionInjectionPoints {

    private final DefinitionErrors problems = new DefinitionErrors();
    private boolean used;

    /** Validates an injection point if it has the qualifier. */
    void inspect(InjectionPoint point, AnnotationRewriter annotations) {
        if (point.getQualifiers().stream().noneMatch(Region.class::isInstance)) {
            return;
        }
        used = true;
        problems.check(
                Region.class,
                point.getMember().toString(),
                () ->
                        NameGrammar.checkRegion(
                                annotations.qualifier(point, Region.class).orElseThrow().value()));
        Type type = ServiceInjectionPoints.injected(point.getType());
        if (type != CacheClient.class && !isTyped(type)) {
            problems.add(
                    Region.class,
                    point.getMember().toString(),
                    "its type is "
                            + type.getTypeName()
                            + ", should be CacheClient or an MpregCache with the types of its keys"
                            + " and values, such as MpregCache<String, Price>");
        }
    }

    static boolean isTyped(Type type) {
        return type instanceof ParameterizedType generic
                && generic.getRawType() == MpregCache.class
                && Arrays.stream(generic.getActualTypeArguments())
                        .noneMatch(
                                argument ->
                                        argument instanceof TypeVariable
                                                || argument instanceof WildcardType);
    }

    boolean isUsed() {
        return used;
    }

    /** Returns the definition errors. */
    List<String> problems() {
        return problems.texts();
    }
}
