package io.mpreg.engine.selector;

import io.mpreg.api.Headers;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A condition without which a selector is not true, such as {@code customer = 'c7'} in a
 * conjunction. An index finds selectors by it.
 *
 * @param values the keys of the values of which the header must have one
 */
public record RequiredValue(String header, Set<Object> values) {

    /** Longer lists would make an index large and slow to build. */
    private static final int MAX_VALUES = 16;

    /** These names stand for more than headers. */
    private static final Set<String> COMPUTED =
            Set.of("JMSMessageID", "JMSTimestamp", "JMSPriority");

    /** Returns the condition, or null if it is of no use to an index. */
    static @Nullable RequiredValue of(String header, List<Object> values) {
        return values.size() > MAX_VALUES || COMPUTED.contains(header)
                ? null
                : new RequiredValue(
                        header,
                        values.stream()
                                .map(RequiredValue::key)
                                .collect(Collectors.toUnmodifiableSet()));
    }

    /** Returns the key of the value that a selector sees for a header, or null if there is none. */
    public static @Nullable Object keyIn(Headers headers, String header) {
        Object value = MessageFields.read(headers, header);
        return value == null ? null : key(value);
    }

    /* Numbers that compare as equal have one key; the addition removes the sign of zero. */
    private static Object key(Object value) {
        return value instanceof Number number ? (Object) (number.doubleValue() + 0.0) : value;
    }
}
