package io.mpreg.api.codec.mapping;

import io.mpreg.wire.json.JsonException;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The rules for cache keys, whose text must identify a value and never change. They accept no
 * beans, because the getters of a bean may show only a part of it.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class KeyRules extends PlainRules {

    @Override
    protected @Nullable String refusal(ClassModel model, boolean writing) {
        return model.type().isRecord()
                ? null
                : model.type().getName()
                        + " is neither a JDK value nor a record; use one as the key";
    }

    /** Two pages with different totals are different keys. */
    @Override
    protected boolean keepsMembers(Class<?> iterable) {
        return iterable.isRecord();
    }

    /** A case is named only if another case could have the same text. */
    @Override
    protected Subtypes subtypes(Class<?> type) {
        boolean ambiguous =
                !type.isRecord()
                        || Subtypes.family(type).stream()
                                .anyMatch(
                                        other ->
                                                other != type
                                                        && other.isRecord()
                                                        && names(other).equals(names(type)));
        return ambiguous ? super.subtypes(type) : Subtypes.NONE;
    }

    private static Set<String> names(Class<?> type) {
        return Arrays.stream(type.getRecordComponents())
                .map(RecordComponent::getName)
                .collect(Collectors.toSet());
    }

    /** Equal maps may list their entries in different orders. */
    @Override
    void checkEntryList(Object key) {
        throw new JsonException("a map has a key of " + key.getClass().getName());
    }

    @Override
    public void sent(ClassModel model) {
        // Keys are never read back.
    }
}
