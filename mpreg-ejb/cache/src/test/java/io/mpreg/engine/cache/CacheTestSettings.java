package io.mpreg.engine.cache;

import io.mpreg.engine.RecordCopy;
import io.mpreg.engine.cache.spi.CacheEvent;
import io.mpreg.engine.cache.spi.CacheSettings;
import io.mpreg.engine.cache.spi.CoordinationSettings;
import io.mpreg.engine.cache.spi.EventRule;
import io.mpreg.engine.cache.spi.InvalidationTrigger;
import java.util.List;
import java.util.Set;

/** The default cache settings with one of them changed. */
public final class CacheTestSettings {

    private static final CacheSettings BASE = CacheSettings.defaults();

    private CacheTestSettings() {}

    public static CacheSettings maxRegions(int maxRegions) {
        return with(maxRegions, BASE.events(), BASE.rules(), BASE.triggers(), BASE.coordination());
    }

    public static CacheSettings events(Set<CacheEvent> events) {
        return with(BASE.maxRegions(), events, BASE.rules(), BASE.triggers(), BASE.coordination());
    }

    public static CacheSettings rules(EventRule... rules) {
        return with(
                BASE.maxRegions(),
                BASE.events(),
                List.of(rules),
                BASE.triggers(),
                BASE.coordination());
    }

    public static CacheSettings triggers(InvalidationTrigger... triggers) {
        return with(
                BASE.maxRegions(),
                BASE.events(),
                BASE.rules(),
                List.of(triggers),
                BASE.coordination());
    }

    public static CacheSettings coordination(CoordinationSettings coordination) {
        return with(BASE.maxRegions(), BASE.events(), BASE.rules(), BASE.triggers(), coordination);
    }

    private static CacheSettings with(
            int maxRegions,
            Set<CacheEvent> events,
            List<EventRule> rules,
            List<InvalidationTrigger> triggers,
            CoordinationSettings coordination) {
        return RecordCopy.of(BASE)
                .with("maxRegions", maxRegions)
                .with("events", events)
                .with("rules", rules)
                .with("triggers", triggers)
                .with("coordination", coordination)
                .build();
    }
}
