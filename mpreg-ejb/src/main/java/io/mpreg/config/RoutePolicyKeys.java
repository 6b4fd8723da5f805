package io.mpreg.config;

import io.mpreg.api.Priority;
import io.mpreg.api.route.RouteKind;
import io.mpreg.api.route.RoutePolicy;
import io.mpreg.api.route.RoutePolicyInfo.Source;
import io.mpreg.engine.node.NodeRouting;
import io.mpreg.engine.route.PolicyBook;
import io.mpreg.wire.DurationText;
import io.mpreg.wire.text.ListText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;

/**
 * The keys {@code mpreg.router.policy.<name>}, one for each routing policy. The value is a pattern
 * followed by space-separated options.
 */
final class RoutePolicyKeys {

    static final String PREFIX = "mpreg.router.policy.";

    private static final String FORM =
            "'<topic pattern> [kinds=<kind>+...] [priorities=<priority>+...] [prefer-local]"
                    + " [max-hops=<n>] [max-latency=<duration>] [max-cost=<n>]"
                    + " [min-reliability=<0 to 1>] [order=<n>]'";

    private RoutePolicyKeys() {}

    /** Reads the policies among the given property names. */
    static List<PolicyBook.Entry> read(ConfigReader keys, Iterable<String> names) {
        Set<String> set = new TreeSet<>();
        for (String name : names) {
            // Map the name of an environment variable to its key.
            String key =
                    name.contains(".") ? name : name.toLowerCase(Locale.ROOT).replace('_', '.');
            if (key.startsWith(PREFIX) && key.length() > PREFIX.length()) {
                set.add(key);
            }
        }
        List<PolicyBook.Entry> all = new ArrayList<>();
        for (String key : set) {
            String name = key.substring(PREFIX.length());
            keys.optional(key, FORM, text -> policy(name, text)).ifPresent(all::add);
        }
        return all;
    }

    private static PolicyBook.Entry policy(String name, String text) {
        return NodeRouting.entry(
                parsed(name, ListText.fields(text).toArray(String[]::new)), Source.CONFIGURATION);
    }

    private static RoutePolicy parsed(String name, String[] words) {
        Set<RouteKind> kinds = Set.of();
        Set<Priority> priorities = Set.of();
        boolean local = false;
        OptionalInt hops = OptionalInt.empty();
        Optional<Duration> latency = Optional.empty();
        OptionalDouble cost = OptionalDouble.empty();
        OptionalDouble reliability = OptionalDouble.empty();
        int order = 0;
        for (int i = 1; i < words.length; i++) {
            int at = words[i].indexOf('=');
            String option = words[i].substring(0, at < 0 ? words[i].length() : at);
            String value = at < 0 ? "" : words[i].substring(at + 1);
            switch (option.toLowerCase(Locale.ROOT)) {
                case "kinds" -> kinds = ValueParser.constants(RouteKind.class, commas(value));
                case "priorities" ->
                        priorities = ValueParser.constants(Priority.class, commas(value));
                case "prefer-local" -> local = at < 0 || ValueParser.flag(value);
                case "max-hops" -> hops = OptionalInt.of(Integer.parseInt(value));
                case "max-latency" -> latency = Optional.of(DurationText.of(value));
                case "max-cost" -> cost = OptionalDouble.of(Double.parseDouble(value));
                case "min-reliability" ->
                        reliability = OptionalDouble.of(Double.parseDouble(value));
                case "order" -> order = Integer.parseInt(value);
                default -> throw new IllegalArgumentException(words[i]);
            }
        }
        return new RoutePolicy(
                name, words[0], kinds, priorities, local, hops, latency, cost, reliability, order);
    }

    private static String commas(String value) {
        return value.replace('+', ',');
    }
}
