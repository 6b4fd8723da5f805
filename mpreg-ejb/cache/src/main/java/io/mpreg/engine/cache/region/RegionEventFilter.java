package io.mpreg.engine.cache.region;

import io.mpreg.api.rpc.EventDependency.Condition;
import io.mpreg.api.rpc.EventDependency.Operator;
import io.mpreg.engine.cache.spi.CacheEvent;
import io.mpreg.engine.cache.spi.CacheSettings;
import io.mpreg.engine.cache.spi.EventRule;
import io.mpreg.engine.cache.spi.KeyPattern;
import io.mpreg.engine.cache.store.RegionEntry;
import io.mpreg.engine.cache.structure.JsonTrees;
import io.mpreg.engine.topic.TopicPattern;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decides which events of a region are published, by the first {@link EventRule} that matches, and
 * which reads are sampled.
 */
public final class RegionEventFilter {

    /** The monitor records one in 64 reads without a correlation id. */
    private static final int SAMPLE_MASK = 63;

    private final Set<CacheEvent> events;
    private final List<Condition> conditions;
    private final boolean publishesReads;

    private RegionEventFilter(EventRule rule) {
        this.events = rule.events();
        this.conditions = rule.conditions();
        this.publishesReads = events.contains(CacheEvent.HIT) || events.contains(CacheEvent.MISS);
    }

    static RegionEventFilter of(CacheSettings settings, String region) {

        for (EventRule rule : settings.rules()) {
            if (KeyPattern.of(rule.regions().value()).matches(region)) {
                return new RegionEventFilter(rule);
            }
        }
        return new RegionEventFilter(
                new EventRule(TopicPattern.of("#"), settings.events(), List.of()));
    }

    public boolean publishesReads() {
        return publishesReads;
    }

    /**
     * Returns whether a read without a correlation id is sampled or published.
     *
     * @param number the calling thread's count of hits or misses
     */
    public boolean reportsRead(long number) {
        return isSample(number) || publishesReads;
    }

    /** Returns whether the read with this count is sampled for the monitor. */
    public static boolean isSample(long number) {
        return (number & SAMPLE_MASK) == 1;
    }

    public boolean publishes(CacheEvent event) {
        return events.contains(event);
    }

    /** Returns whether the fields of an event meet all conditions. */
    public boolean fulfilledBy(Map<String, @Nullable Object> body, @Nullable RegionEntry entry) {
        if (conditions.isEmpty()) {
            return true;
        }
        Map<String, @Nullable Object> fields = new LinkedHashMap<>(body);
        if (entry != null) {
            fields.put("value", JsonTrees.tree(entry.value()));
            fields.put("bytes", (long) entry.value().size());
            fields.put("hits", entry.hits());
        }
        for (Condition condition : conditions) {
            if (!fulfils(condition, fields)) {
                return false;
            }
        }
        return true;
    }

    private static boolean fulfils(Condition condition, Map<String, @Nullable Object> fields) {
        Object value = fields;
        boolean there = true;
        for (String field : condition.field().split("\\.")) {
            if (!(value instanceof Map<?, ?> map) || !map.containsKey(field)) {
                there = false;
                break;
            }
            value = map.get(field);
        }
        Object operand = condition.operand();
        if (condition.operator() == Operator.EXISTS) {
            return there != Boolean.FALSE.equals(operand);
        }
        if (!there) {
            return false;
        }
        if (condition.operator() == Operator.EQUALS) {
            return JsonTrees.same(value, whole(operand));
        }
        int wanted = condition.operator() == Operator.GREATER ? 1 : -1;
        if (value instanceof Number a && whole(operand) instanceof Number b) {
            return Integer.signum(JsonTrees.compare(a, b)) == wanted;
        }
        return value instanceof String a
                && operand instanceof String b
                && Integer.signum(a.compareTo(b)) == wanted;
    }

    /** Converts a number to the type that a JSON tree uses. */
    private static @Nullable Object whole(@Nullable Object operand) {
        if (operand instanceof Double || operand instanceof Float) {
            return new BigDecimal(operand.toString());
        }
        return operand instanceof Integer number ? (Object) number.longValue() : operand;
    }
}
