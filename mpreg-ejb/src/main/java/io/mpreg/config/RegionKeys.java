package io.mpreg.config;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.cache.RegionSpec;
import io.mpreg.wire.DurationText;
import io.mpreg.wire.SizeText;
import io.mpreg.wire.name.NameGrammar;
import io.mpreg.wire.text.ListText;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** The key {@code mpreg.cache.regions}: comma-separated regions, each a name and its options. */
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

    private static RegionSpec spec(List<String> options) {
        RegionSpec spec = RegionSpec.defaults();
        Set<String> seen = new HashSet<>();
        for (String word : options) {
            int at = word.indexOf('=');
            String option = word.substring(0, Math.max(0, at)).toLowerCase(Locale.ROOT);
            if (!seen.add(option)) {
                throw new IllegalArgumentException("'" + option + "' is set twice");
            }
            try {
                spec = with(spec, option, word.substring(at + 1));
            } catch (IllegalArgumentException | ArithmeticException e) {
                throw new IllegalArgumentException(
                        "'" + word + "' is no option with a valid value", e);
            }
        }
        return spec;
    }

    private static RegionSpec with(RegionSpec spec, String option, String value) {
        return switch (option) {
            case "mode" -> spec.mode(ValueParser.constant(RegionSpec.Mode.class, value));
            case "policy" -> spec.policy(ValueParser.constant(RegionSpec.Policy.class, value));
            case "max-entries" -> spec.maxEntries(positive(Long.parseLong(value)));
            case "max-bytes" -> spec.maxBytes(positive(SizeText.of(value)));
            case "ttl" -> spec.timeToLive(DurationText.of(value));
            case "max-idle" -> spec.maxIdle(DurationText.of(value));
            case "refresh-after" -> spec.refreshAfter(DurationText.of(value));
            case "conflict" ->
                    spec.conflict(ValueParser.constant(RegionSpec.Conflict.class, value));
            case "without-majority" ->
                    spec.withoutMajority(
                            ValueParser.constant(RegionSpec.WithoutMajority.class, value));
            default -> throw new IllegalArgumentException(option);
        };
    }

    private static long positive(long value) {
        return ValueParser.within(value, 1, Long.MAX_VALUE);
    }
}
