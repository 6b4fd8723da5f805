package io.mpreg.config;

import io.mpreg.api.federation.FederationKind;
import io.mpreg.api.federation.FederationRule;
import io.mpreg.api.federation.HopStrategy;
import io.mpreg.engine.topic.TopicPattern;
import io.mpreg.network.fabric.seed.Seed;
import io.mpreg.wire.text.ListText;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * Parsers of the federation's compound values. Each throws {@link IllegalArgumentException} for
 * invalid text.
 */
final class FederationValues {

    static final String URLS =
            "'incoming', or comma-separated URLs such as wss://HOST:PORT/mpreg/federation or HOST:PORT";
    static final String RULE =
            "'<pattern> [to=<cluster>,...] [kinds=pubsub,rpc,queue,cache] [strip-prefix=<segments>] [add-prefix=<segments>] [strategy=shortest-path|lowest-latency|load-balanced|redundant-paths] [priority=<n>] [enabled=false]'";
    static final String PATTERNS =
            "none, or comma-separated patterns, for all kinds or after topics=, functions=, queues= or regions=";

    /** A reserved name that nothing has, because an empty list would allow everything. */
    private static final TopicPattern NOTHING = TopicPattern.of("mpreg.none");

    private FederationValues() {}

    static List<URI> urls(String text) {
        List<String> urls = ValueParser.some(ListText.of(text).words());
        if (ValueParser.isOnly(urls, "incoming")) {
            return List.of();
        }
        return urls.stream()
                .map(
                        url ->
                                Seed.parse(url.replaceFirst("(?<!/)/federation/*$", "/fabric"))
                                        .resolve("federation"))
                .distinct()
                .toList();
    }

    static FederationRule rule(String id, String text) {
        List<String> words =
                ListText.fields(ListText.joinOptions(text).replaceAll("\\s*,\\s*", ","));
        FederationRule rule = FederationRule.of(id, pattern(words.get(0)).value());
        Set<String> seen = new HashSet<>();
        for (String word : words.subList(1, words.size())) {
            String[] parts = word.split("=", 2);
            if (parts.length < 2 || !seen.add(parts[0])) {
                throw new IllegalArgumentException(word);
            }
            rule = with(rule, parts[0].toLowerCase(Locale.ROOT), parts[1]);
        }
        return rule;
    }

    private static FederationRule with(FederationRule rule, String option, String value) {
        List<String> items = List.of(value.split("[,+]", -1));
        return switch (option) {
            case "to", "targets" ->
                    value.equalsIgnoreCase("all")
                            ? rule.to()
                            : rule.to(items.stream().map(ValueParser::name).toArray(String[]::new));
            case "kinds", "kind" ->
                    rule.kinds(
                            kind(items.get(0)),
                            items.stream()
                                    .map(FederationValues::kind)
                                    .toArray(FederationKind[]::new));
            case "strip-prefix" -> rule.mapPrefix(prefix(value), rule.addPrefix());
            case "add-prefix" -> rule.mapPrefix(rule.stripPrefix(), prefix(value));
            case "strategy" -> rule.strategy(ValueParser.constant(HopStrategy.class, value));
            case "priority" -> rule.priority(Integer.parseInt(value));
            case "enabled" -> rule.enabled(ValueParser.flag(value));
            default -> throw new IllegalArgumentException(option);
        };
    }

    /** Returns each pattern with each of its kinds. */
    static List<Map.Entry<FederationKind, TopicPattern>> patterns(String text) {
        String joined = ListText.joinOptions(text);
        List<String> words = ValueParser.some(ListText.of(joined).words());
        // A remark may also begin right behind the '=' of a kind.
        for (String ofOneKind : joined.replace("\"", "").split("\\w+=")) {
            var unused = ListText.of(ofOneKind).words();
        }
        if (ValueParser.isOnly(words, "none")) {
            return List.of(Map.entry(FederationKind.PUBSUB, NOTHING));
        }
        List<Map.Entry<FederationKind, TopicPattern>> all = new ArrayList<>();
        List<FederationKind> kinds = List.of(FederationKind.values());
        for (String word : words) {
            int equals = word.indexOf('=');
            if (equals >= 0) {
                kinds = List.of(kind(word.substring(0, equals)));
            }
            TopicPattern pattern = pattern(word.substring(equals + 1));
            kinds.forEach(kind -> all.add(Map.entry(kind, pattern)));
        }
        return all;
    }

    private static FederationKind kind(String text) {
        return switch (text.toLowerCase(Locale.ROOT)) {
            case "topic", "topics" -> FederationKind.PUBSUB;
            case "function", "functions" -> FederationKind.RPC;
            case "queues" -> FederationKind.QUEUE;
            case "region", "regions" -> FederationKind.CACHE;
            default -> ValueParser.constant(FederationKind.class, text);
        };
    }

    private static String prefix(String text) {
        if (!pattern(text.replaceFirst("\\.$", "")).isLiteral()) {
            throw new IllegalArgumentException(text);
        }
        return text;
    }

    private static TopicPattern pattern(String text) {
        if (text.contains("=") || text.contains(",")) {
            throw new IllegalArgumentException(text);
        }
        return TopicPattern.of(text);
    }
}
