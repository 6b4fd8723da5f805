package io.mpreg.api.codec.mapping;

import io.mpreg.wire.json.JsonException;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The comparison of a value with what a codec has made of it, by classes, properties and order. It
 * does not rely on {@code equals}, which many classes lack and entities limit to their id.
 *
 * <p><b>Threads.</b> Thread-safe.
 *
 * @since 0.5
 */
public final class Differences {

    private final MappingRules rules;

    public Differences(MappingRules rules) {
        this.rules = rules;
    }

    /** Returns the place and the kind of the first difference. It quotes no value. */
    public Optional<String> first(@Nullable Object written, @Nullable Object read) {
        try {
            compare(written, read);
            return Optional.empty();
        } catch (JsonException difference) {
            return Optional.of(String.valueOf(difference.getMessage()));
        }
    }

    private void compare(@Nullable Object given, @Nullable Object made) {
        Object written = content(given);
        Object read = content(made);
        if (written == null || read == null) {
            require(written == null && read == null, written, read);
            return;
        }
        ClassModel model = rules.model(written.getClass());
        if (model.type() == read.getClass()) {
            ContainerMembers.loss(model)
                    .ifPresent(
                            loss -> {
                                throw new JsonException(loss);
                            });
        }
        checkComparator(written, read);
        if (written instanceof Collection<?> items && read instanceof Collection<?> copies) {
            compareItems(items, copies);
        } else if (written instanceof Map<?, ?> map && read instanceof Map<?, ?> copy) {
            compareEntries(map, copy);
        } else if (model.type() != rules.model(read.getClass()).type()) {
            // A Date equals the Timestamp that it was read from.
            require(read.equals(written), written, read);
        } else if (written instanceof Object[] items) {
            compareItems(Arrays.asList(items), Arrays.asList((Object[]) read));
        } else if (model.kind() == TypeKind.SCALAR || model.kind() == TypeKind.ENUM) {
            if (!isSame(written, read)) {
                throw new JsonException("its value changes");
            }
        } else if (model.kind() == TypeKind.OBJECT && rules.converter(model.type(), true) == null) {
            compareProperties(written, read, model);
        }
    }

    /* A comparator also decides which keys are equal. Only the natural orders agree with a copy. */
    private static void checkComparator(Object written, Object read) {
        Comparator<?> order = comparator(written);
        boolean sorted = read instanceof SortedSet || read instanceof SortedMap;
        if (order != null
                && !order.equals(comparator(read))
                && !order.equals(Comparator.naturalOrder())
                && (sorted || !order.equals(Comparator.reverseOrder()))) {
            throw new JsonException("its comparator is lost");
        }
    }

    /**
     * Returns the comparator of a sorted set or map; null for the natural order and other values.
     */
    static @Nullable Comparator<?> comparator(Object value) {
        return value instanceof SortedSet<?> set
                ? set.comparator()
                : value instanceof SortedMap<?, ?> map ? map.comparator() : null;
    }

    /* An absent Optional is read as an empty one. */
    private @Nullable Object content(@Nullable Object value) {
        return value != null && rules.model(value.getClass()).kind() == TypeKind.OPTIONAL
                ? content(TreeWriter.content(value))
                : value;
    }

    @SuppressWarnings("unchecked") // both have one class
    private static boolean isSame(Object written, Object read) {
        return written instanceof Comparable<?> ordered
                ? ((Comparable<Object>) ordered).compareTo(read) == 0
                : written.toString().equals(read.toString());
    }

    private void compareItems(Collection<?> written, Collection<?> read) {
        if (written.size() != read.size()) {
            throw new JsonException("its size changes");
        }
        Iterator<?> copies = read.iterator();
        written.forEach(item -> compareAt("[]", item, copies.next()));
    }

    private void compareEntries(Map<?, ?> written, Map<?, ?> read) {
        if (read instanceof LinkedHashMap || read instanceof SortedMap) {
            compareAt("[key]", written.keySet(), read.keySet());
            compareItems(written.values(), read.values());
        } else {
            written.forEach((key, value) -> compareAt("[]", value, read.get(key)));
        }
    }

    /* A getter without a field may give another value each time. */
    private void compareProperties(Object written, Object read, ClassModel model) {
        Set<String> stored =
                Stream.concat(model.read().stream(), model.readOnly().stream())
                        .map(Property::javaName)
                        .collect(Collectors.toSet());
        for (Property property : model.written()) {
            if (stored.contains(property.javaName())) {
                compareAt(property.javaName(), property.get(written), property.get(read));
            }
        }
    }

    private void compareAt(String place, @Nullable Object written, @Nullable Object read) {
        try {
            compare(written, read);
        } catch (JsonException difference) {
            throw difference.in(place);
        }
    }

    private static void require(boolean same, @Nullable Object written, @Nullable Object read) {
        if (!same) {
            throw new JsonException(name(written) + " becomes " + name(read));
        }
    }

    private static String name(@Nullable Object value) {
        return value == null ? "null" : "a " + value.getClass().getName();
    }
}
