package io.mpreg.api.cdi.lock;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.cdi.config.ApplicationSettings;
import io.mpreg.api.cdi.definition.DefinitionErrors;
import io.mpreg.api.cdi.expression.KeyExpression;
import io.mpreg.api.lock.LockSpec;
import io.mpreg.api.lock.MpregLocked;
import io.mpreg.wire.DurationText;
import io.mpreg.wire.Sha256;
import io.mpreg.wire.name.NameCharacters;
import io.mpreg.wire.name.NameGrammar;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A method with {@link MpregLocked}.
 *
 * @param carried the names of the carried values in its name
 * @param terms its times, under a sample of its names
 * @param leavesThread whether Fault Tolerance runs it on another thread
 */
record LockedMethod(
        String place,
        KeyExpression name,
        List<String> carried,
        LockSpec terms,
        boolean ownTtl,
        boolean leavesThread) {

    private static final int MAX_NAME = 200;
    private static final int KEPT_OF_LONG_NAME = 64;

    /** A debugger stops the renewals too. */
    private static final Duration DEV_TTL = Duration.ofMinutes(5);

    /**
     * Reads the annotation.
     *
     * @throws MpregRequestException if the annotation is invalid
     */
    static LockedMethod of(Method method, MpregLocked annotation, boolean leavesThread) {
        if (Modifier.isStatic(method.getModifiers()) || Modifier.isPrivate(method.getModifiers())) {
            throw MpregRequestException.field(
                    method.getName(),
                    "it is static or private, so the container cannot intercept it; make it a public method of the bean");
        }
        KeyExpression name;
        try {
            name = KeyExpression.parse(annotation.value(), method);
        } catch (IllegalArgumentException e) {
            throw MpregRequestException.field("value", String.valueOf(e.getMessage()));
        }
        String sample = name.segments(new Object[method.getParameterCount() + 1]);
        NameGrammar.checkName("value", sample);
        LockSpec terms = LockSpec.of(sample).waitFor(duration("waitFor", annotation.waitFor()));
        boolean ownTtl = !annotation.ttl().isEmpty();
        return new LockedMethod(
                DefinitionErrors.name(method),
                name,
                KeyExpression.carried(List.of(name)),
                ownTtl ? terms.ttl(duration("ttl", annotation.ttl())) : terms,
                ownTtl,
                leavesThread);
    }

    private static Duration duration(String member, String text) {
        try {
            return DurationText.of(text);
        } catch (IllegalArgumentException e) {
            throw MpregRequestException.field(
                    member, "it is '" + text + "', should be a duration such as 500ms or 30s");
        }
    }

    /** Returns the request of a call. A long name keeps its start, by which rules match it. */
    LockSpec spec(@Nullable Object[] arguments, ApplicationSettings settings) {
        String whole = name.name(arguments, () -> "the lock of " + place, settings.edition());
        return new LockSpec(
                NameCharacters.length(whole) <= MAX_NAME
                        ? whole
                        : whole.substring(0, whole.offsetByCodePoints(0, KEPT_OF_LONG_NAME))
                                + "="
                                + Sha256.hex(whole.getBytes(StandardCharsets.UTF_8)),
                settings.dev() && !ownTtl ? DEV_TTL : terms.ttl(),
                terms.waitFor());
    }
}
