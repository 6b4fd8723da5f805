package io.mpreg.config;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.cache.RegionSpec;
import io.mpreg.engine.cache.spi.CacheSettings;
import io.mpreg.wire.name.NameGrammar;
import io.mpreg.wire.text.ListText;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The keys for the settings of regions: those that the node creates, and the default policy. */
final class RegionKeys {
    private static final String KEY = "mpreg.cache.regions";
    private static final String FORM =
            "comma-separated regions, each '<name> [mode=<mode>] [policy=<policy>] [max-entries=<n>] [max-bytes=<size>] [ttl=<duration>] [max-idle=<duration>] [refresh-after=<duration>] [conflict=<rule>] [without-majority=auto|refuse|serve]'";

    private RegionKeys() {}

    static Map<String, RegionSpec> read(ConfigReader keys, int maxRegions) {
        Map<String, RegionSpec> all = new LinkedHashMap<>();
        for (List<String> words :
                keys.rules(
                        KEY, List.of(), FORM, text -> ListText.rules(ListText.joinOptions(text)))) {
            String name = words.get(0);
            try {
                NameGrammar.checkRegion(name);
                if (name.contains("=")) {
                    throw new IllegalArgumentException(
                            "a comma ends a region, and blanks separate its options");
                }
                if (all.put(name, spec(words.subList(1, words.size()))) != null) {
                    keys.problem(KEY + " names region '" + name + "' twice; give it one rule");
                }
            } catch (IllegalArgumentException | MpregRequestException e) {
                keys.problem(
                        KEY
                                + " is not valid for region '"
                                + name
                                + "': "
                                + e.getMessage()
                                + "; it takes "
                                + FORM);
            }
        }
        if (all.size() > maxRegions) {
            keys.problem(
                    KEY
                            + " names "
                            + all.size()
                            + " regions, but mpreg.cache.max-regions is "
                            + maxRegions);
        }
        return all;
    }

    /** Reads the default policy, which must evict: the node's own regions rely on that. */
    static RegionSpec.Policy defaultPolicy(ConfigReader keys, RegionSpec.Policy preset) {
        RegionSpec.Policy policy = keys.choice("mpreg.cache.policy", preset);
        if (policy == RegionSpec.Policy.NO_EVICTION) {
            keys.problem(
                    "mpreg.cache.policy cannot be NO_EVICTION; choose that for single regions, in "
                            + KEY);
        }
        return policy;
    }

    private static RegionSpec spec(List<String> options) {
        RegionSpec spec = RegionSpec.defaults().with(String.join(" ", options));
        CacheSettings.check(spec);
        return spec;
    }
}
