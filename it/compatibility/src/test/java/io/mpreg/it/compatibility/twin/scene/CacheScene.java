package io.mpreg.it.compatibility.twin.scene;

import io.mpreg.api.cache.AtomicOperation;
import io.mpreg.api.cache.CacheClient;
import io.mpreg.api.cache.CacheEntry;
import io.mpreg.api.cache.EntryMetadata;
import io.mpreg.api.cache.MpregCached;
import io.mpreg.api.cache.MpregInvalidate;
import io.mpreg.api.cache.PutOptions;
import io.mpreg.it.compatibility.twin.program.Dice;
import io.mpreg.it.compatibility.twin.program.Scene;
import io.mpreg.it.compatibility.twin.program.Script;
import io.mpreg.it.compatibility.twin.program.Trace;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** A region's operations and cached methods, also in transactions. */
public final class CacheScene implements Scene {
    private static final String REGION = "things";
    private static final List<String> KEYS = List.of("a.1", "a.2", "b.1");

    /** Adds steps on the region. */
    private interface Region {
        void step(String text, Function<CacheClient, Object> action);
    }

    @ApplicationScoped
    static class Prices {
        @MpregCached(region = "prices", key = "{key}", ttl = "105s")
        int price(String key, int fresh) {
            return fresh;
        }

        @MpregInvalidate(region = "prices", key = "{key}")
        String change(String key) {
            return key;
        }
    }

    @Override
    public void write(Script script) {
        Dice dice = script.dice();
        script.deploy(Prices.class);
        int number = 0;
        for (int round : script.rounds(8, 20)) {
            String key = dice.oneOf(KEYS);
            int value = ++number;
            Duration life = dice.timer();
            PutOptions options = PutOptions.NONE.timeToLive(life).tags("t" + value % 2);
            String entry = "%s=%d ttl=%s tag=t%d".formatted(key, value, life, value % 2);
            AtomicOperation atomic = dice.oneOf(AtomicOperation.values());
            Region region =
                    (text, action) ->
                            script.transaction(
                                    round,
                                    text,
                                    server -> action.apply(server.mpreg().cache(REGION)));
            switch (dice.between(0, 12)) {
                case 0, 1 ->
                        region.step(
                                "put " + entry, cache -> cache.put(key, value, options).stored());
                case 2 ->
                        region.step(
                                "put if absent " + entry,
                                cache -> cache.put(key, value, options.ifAbsent(true)).stored());
                case 3 ->
                        region.step(
                                "get or load " + entry,
                                cache -> cache.getOrLoad(key, Integer.class, _ -> value, options));
                case 4 -> region.step("remove " + key, cache -> cache.remove(key));
                case 5 -> region.step("invalidate a.*", cache -> cache.invalidatePattern("a.*"));
                case 6 -> region.step("invalidate the tag t0", cache -> cache.invalidateTag("t0"));
                case 7 -> region.step("touch " + key + " " + life, cache -> cache.touch(key, life));
                case 8 -> region.step("increment " + key, cache -> cache.increment(key, value));
                case 9 ->
                        region.step(
                                atomic + " " + key + " " + value,
                                cache -> cache.atomic(key, atomic, value, value - 1).success());
                case 10 ->
                        script.transaction(
                                round,
                                "change the price of a.1",
                                server -> server.bean(Prices.class).change("a.1"));
                default ->
                        script.transaction(
                                round,
                                "price of a.1, or else " + value,
                                server -> server.bean(Prices.class).price("a.1", value));
            }
            script.step(
                    round,
                    "get " + KEYS,
                    server ->
                            KEYS.stream()
                                    .map(one -> describe(server.mpreg().cache(REGION), one))
                                    .toList());
        }
    }

    private static String describe(CacheClient cache, String key) {
        Optional<CacheEntry> entry = cache.entry(key);
        if (entry.isEmpty()) {
            return "-";
        }
        EntryMetadata metadata = entry.get().metadata();
        return entry.get().value().payload().text()
                + " "
                + metadata.tags()
                + " for "
                + metadata.timeLeft().map(left -> Trace.time(left, 20)).orElse("ever");
    }
}
