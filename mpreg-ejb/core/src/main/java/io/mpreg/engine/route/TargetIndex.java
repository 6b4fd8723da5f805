package io.mpreg.engine.route;

import io.mpreg.api.Headers;
import io.mpreg.api.Priority;
import io.mpreg.engine.selector.RequiredValue;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The targets of a route, arranged by their filters. Those that require a value of a header are
 * found by that value, so a message does not visit the others. Each receiver still applies its own
 * filter, which may be newer.
 *
 * <p><b>Threads.</b> Immutable.
 */
public final class TargetIndex {

    /** A number of filters that is evaluated in about a microsecond. */
    private static final int FEW = 8;

    private record Filtered(Target target, MessageFilter filter, boolean early) {
        Filtered(Target target, MessageFilter filter) {
            this(target, filter, filter.isKnownEarly());
        }
    }

    /** A header as a selector sees it, or as plain text. */
    private record Header(String name, boolean typed) {
        @Nullable Object keyIn(Headers headers) {
            return typed ? RequiredValue.keyIn(headers, name) : headers.values().get(name);
        }
    }

    private final List<Target> unfiltered;
    private final List<Filtered> scanned;
    private final Map<Header, Map<Object, List<Filtered>>> keyed;
    private final boolean costly;

    TargetIndex(List<Target> targets) {
        if (targets.size() <= FEW
                || targets.stream()
                                .filter(one -> !one.interest().filter().equals(MessageFilter.NONE))
                                .count()
                        <= FEW) {
            unfiltered = targets;
            scanned = List.of();
            keyed = Map.of();
            costly = false;
            return;
        }
        unfiltered = new ArrayList<>();
        scanned = new ArrayList<>();
        keyed = new LinkedHashMap<>();
        targets.forEach(target -> add(new Filtered(target, target.interest().filter())));
        int most = scanned.size();
        for (Map<Object, List<Filtered>> byValue : keyed.values()) {
            most += byValue.values().stream().mapToInt(List::size).max().orElse(0);
        }
        costly = most > FEW;
    }

    private void add(Filtered one) {
        RequiredValue required = one.filter.selector().required().orElse(null);
        if (required != null) {
            required.values()
                    .forEach(value -> add(new Header(required.header(), true), value, one));
        } else if (!one.filter.headers().isEmpty()) {
            Map.Entry<String, String> first =
                    Collections.min(one.filter.headers().entrySet(), Map.Entry.comparingByKey());
            add(new Header(first.getKey(), false), first.getValue(), one);
        } else if (one.early) {
            scanned.add(one);
        } else {
            unfiltered.add(one.target);
        }
    }

    private void add(Header header, Object value, Filtered one) {
        keyed.computeIfAbsent(header, key -> new HashMap<>())
                .computeIfAbsent(value, key -> new ArrayList<>(1))
                .add(one);
    }

    /** Returns the targets that every message visits. */
    List<Target> unfiltered() {
        return unfiltered;
    }

    boolean hasFilters() {
        return !scanned.isEmpty() || !keyed.isEmpty();
    }

    /** Returns whether {@link #candidates} may have to evaluate more than a few filters. */
    boolean isCostly() {
        return costly;
    }

    /** Returns the targets that may want a message. The caller must not change the list. */
    public List<Target> candidates(Priority priority, Headers headers) {
        if (!hasFilters()) {
            return unfiltered;
        }
        List<Target> found = new ArrayList<>(unfiltered.size() + 2);
        collect(scanned, priority, headers, found);
        keyed.forEach(
                (header, byValue) ->
                        collect(
                                byValue.getOrDefault(header.keyIn(headers), List.of()),
                                priority,
                                headers,
                                found));
        found.addAll(unfiltered);
        return found;
    }

    /* A few filters are left to their receivers, which evaluate them anyway. */
    private void collect(
            List<Filtered> some, Priority priority, Headers headers, List<Target> found) {
        for (int i = 0; i < some.size(); i++) {
            Filtered one = some.get(i);
            if (!costly || !one.early || one.filter.passes(priority, headers)) {
                found.add(one.target);
            }
        }
    }
}
