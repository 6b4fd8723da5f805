package io.mpreg.api.cdi.cache;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.cache.MpregRegion;
import io.mpreg.api.cache.RegionSpec;
import io.mpreg.api.cdi.definition.Annotations;
import io.mpreg.api.cdi.definition.DefinitionErrors;
import io.mpreg.wire.DurationText;
import io.mpreg.wire.SizeText;
import io.mpreg.wire.name.NameGrammar;
import jakarta.enterprise.inject.spi.Annotated;
import jakarta.enterprise.inject.spi.AnnotatedMethod;
import jakarta.enterprise.inject.spi.AnnotatedType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;

/**
 * The {@link MpregRegion} annotations of an application, joined by name. <b>Not</b> thread-safe.
 */
public final class DeclaredRegions {
    private static final long UNSET = -1;

    private record Setting(String region, String member) {}

    private record Declaration(Object value, String place) {}

    private final Map<String, RegionSpec> specs = new TreeMap<>();
    private final Map<Setting, Declaration> declared = new HashMap<>();
    private final DefinitionErrors problems = new DefinitionErrors();

    /** Collects and validates the annotations of a bean and its methods. */
    public void inspect(AnnotatedType<?> type) {
        inspect(type, type.getJavaClass().getName());
        for (AnnotatedMethod<?> method : type.getMethods()) {
            if (!method.getJavaMember().isBridge()) {
                inspect(method, DefinitionErrors.name(method.getJavaMember()));
            }
        }
    }

    private void inspect(Annotated element, String place) {
        List<MpregRegion> all = new ArrayList<>();
        Optional.ofNullable(Annotations.read(element, MpregRegion.class)).ifPresent(all::add);
        Optional.ofNullable(element.getAnnotation(MpregRegion.List.class))
                .ifPresent(list -> all.addAll(List.of(list.value())));
        for (MpregRegion region : all) {
            problems.check(
                    MpregRegion.class,
                    place + ", region '" + region.name() + "'",
                    () -> add(region, place));
        }
    }

    private void add(MpregRegion region, String place) {
        NameGrammar.checkRegion(region.name());
        specs.putIfAbsent(region.name(), RegionSpec.defaults());
        Members members = new Members(region.name(), place);
        members.set("mode", region.mode(), DeclaredRegions::one, RegionSpec::mode);
        members.set("policy", region.policy(), DeclaredRegions::one, RegionSpec::policy);
        members.set(
                "maxEntries", region.maxEntries(), DeclaredRegions::number, RegionSpec::maxEntries);
        members.set("maxBytes", region.maxBytes(), DeclaredRegions::size, RegionSpec::maxBytes);
        members.set("ttl", region.ttl(), DeclaredRegions::duration, RegionSpec::timeToLive);
        members.set("maxIdle", region.maxIdle(), DeclaredRegions::duration, RegionSpec::maxIdle);
        members.set(
                "refreshAfter",
                region.refreshAfter(),
                DeclaredRegions::duration,
                RegionSpec::refreshAfter);
        members.set("conflict", region.conflict(), DeclaredRegions::one, RegionSpec::conflict);
        members.set(
                "withoutMajority",
                region.withoutMajority(),
                DeclaredRegions::one,
                RegionSpec::withoutMajority);
    }

    /** The members of one annotation. */
    private final class Members {
        private final String region;
        private final String place;

        Members(String region, String place) {
            this.region = region;
            this.place = place;
        }

        <M, T> void set(
                String member,
                M given,
                BiFunction<String, M, Optional<T>> parser,
                BiFunction<RegionSpec, T, RegionSpec> setter) {
            T value = parser.apply(member, given).orElse(null);
            if (value == null) {
                return;
            }
            Declaration other =
                    declared.putIfAbsent(
                            new Setting(region, member), new Declaration(value, place));
            if (other != null && !other.value.equals(value)) {
                throw MpregRequestException.field(
                        member,
                        "it is "
                                + value
                                + ", but "
                                + other.place
                                + " gives the region "
                                + other.value
                                + "; set it in one place");
            }
            specs.computeIfPresent(region, (name, spec) -> setter.apply(spec, value));
        }
    }

    private static <E> Optional<E> one(String member, E[] values) {
        if (values.length > 1) {
            throw MpregRequestException.field(member, "a region has one; choose one");
        }
        return Arrays.stream(values).findFirst();
    }

    private static Optional<Long> number(String member, long value) {
        if (value < 1 && value != UNSET) {
            throw MpregRequestException.field(member, "it is " + value + ", should be at least 1");
        }
        return value == UNSET ? Optional.empty() : Optional.of(value);
    }

    private static Optional<Long> size(String member, String text) {
        return text.isBlank()
                ? Optional.empty()
                : Optional.of(
                        SizeText.parse(text)
                                .orElseThrow(
                                        () ->
                                                MpregRequestException.field(
                                                        member,
                                                        "it is '"
                                                                + text
                                                                + "', should be a size above 0, such as 64MiB")));
    }

    private static Optional<Duration> duration(String member, String text) {
        try {
            return text.isBlank() ? Optional.empty() : Optional.of(DurationText.of(text));
        } catch (IllegalArgumentException e) {
            throw MpregRequestException.field(
                    member,
                    "it is '"
                            + text
                            + "', should be 0 or a duration with a unit, such as 30s or 10m");
        }
    }

    /** Returns the settings of each region. */
    public Map<String, RegionSpec> specs() {
        return Collections.unmodifiableMap(specs);
    }

    /** Returns the definition errors. */
    public List<String> problems() {
        return problems.texts();
    }
}
