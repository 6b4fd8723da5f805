package io.mpreg.config;

import io.mpreg.api.federation.FederationKind;
import io.mpreg.api.federation.FederationMode;
import io.mpreg.api.federation.FederationRule;
import io.mpreg.engine.federation.spi.FederationSettings;
import io.mpreg.engine.federation.spi.NeighbourSettings;
import io.mpreg.engine.topic.TopicPattern;
import io.mpreg.network.federation.DialSettings;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The keys {@code mpreg.federation.*}. The options of a link are also keys without {@code
 * link.<cluster>.}, which set them for all links.
 */
final class FederationKeys {

    private static final String PREFIX = "mpreg.federation.";
    private static final String LINK = PREFIX + "link.";
    private static final String RULE = PREFIX + "rule.";
    private static final List<String> LINK_OPTIONS =
            List.of(
                    "allow",
                    "block",
                    "rate-per-minute",
                    "weight",
                    "principal",
                    "user",
                    "password-file",
                    "token-file");

    private final ConfigReader keys;
    private final String self;
    private final Set<String> clusters;
    private final Set<String> ruleIds;

    FederationKeys(ConfigReader keys, Iterable<String> names, String self) {
        this.keys = keys;
        this.self = self;
        this.clusters = chosenNames(names, LINK, LINK_OPTIONS);
        this.ruleIds = chosenNames(names, RULE, List.of());
    }

    /** Returns the settings of the engine; empty if all keys have their defaults. */
    Optional<FederationSettings> federation(boolean secured) {
        FederationSettings preset = FederationSettings.of(Map.of(), List.of());
        NeighbourSettings others = terms(PREFIX, NeighbourSettings.of(), List.of(), "", 1);
        Map<String, NeighbourSettings> links = new TreeMap<>();
        clusters.forEach(
                cluster ->
                        link(cluster, others, secured)
                                .ifPresent(terms -> links.put(cluster, terms)));
        Duration heartbeat =
                keys.duration(
                        PREFIX + "heartbeat",
                        preset.heartbeat(),
                        Duration.ofMillis(50),
                        Duration.ofSeconds(30));
        Duration leastSilence = heartbeat.multipliedBy(3);
        FederationSettings settings =
                new FederationSettings(
                        keys.choice(
                                PREFIX + "mode",
                                links.isEmpty()
                                        ? FederationMode.STRICT_ISOLATION
                                        : FederationMode.EXPLICIT_BRIDGING),
                        keys.flag(PREFIX + "gateway", preset.gateway()),
                        links,
                        others,
                        rules(),
                        heartbeat,
                        keys.duration(
                                PREFIX + "failure-timeout",
                                Collections.max(List.of(preset.silence(), leastSilence)),
                                leastSilence,
                                Duration.ofMinutes(10)),
                        keys.number(PREFIX + "queue-depth", preset.queueDepth(), 1, 100_000_000),
                        keys.size(PREFIX + "buffer-bytes", preset.bufferBytes(), 1 << 20, 1 << 30));
        FederationSettings isolated =
                new FederationSettings(
                        FederationMode.STRICT_ISOLATION,
                        preset.gateway(),
                        Map.of(),
                        preset.others(),
                        List.of(),
                        preset.heartbeat(),
                        preset.silence(),
                        preset.queueDepth(),
                        preset.bufferBytes());
        if (settings.mode() == FederationMode.STRICT_ISOLATION) {
            clusters.forEach(
                    cluster -> keys.withoutEffect(LINK + cluster, "the mode is STRICT_ISOLATION"));
            ruleIds.forEach(
                    id ->
                            keys.withoutEffect(
                                    RULE + id,
                                    "the cluster is isolated; see "
                                            + LINK
                                            + "<cluster> and "
                                            + PREFIX
                                            + "mode"));
        }
        return settings.equals(isolated) ? Optional.empty() : Optional.of(settings);
    }

    private Optional<NeighbourSettings> link(
            String cluster, NeighbourSettings others, boolean secured) {
        String key = LINK + cluster;
        String principal = keys.user(key + ".principal", "");
        NeighbourSettings terms =
                terms(
                        key + ".",
                        others,
                        keys.rules(key, List.of(), FederationValues.URLS, FederationValues::urls),
                        principal,
                        keys.number(key + ".weight", 1, 1, 1_000));
        if (keys.text(key, "").isEmpty()) {
            LINK_OPTIONS.stream()
                    .filter(option -> !keys.text(key + "." + option, "").isEmpty())
                    .forEach(
                            option ->
                                    keys.problem(
                                            key
                                                    + "."
                                                    + option
                                                    + " needs "
                                                    + key
                                                    + ", which takes "
                                                    + FederationValues.URLS));
            return Optional.empty();
        }
        if (cluster.equals(self)) {
            keys.problem(key + " names this cluster; give each cluster its own mpreg.node.cluster");
        }
        if (!principal.isEmpty() && !secured) {
            keys.problem(key + ".principal needs mpreg.transport.secured = true");
        }
        return Optional.of(terms);
    }

    /* A link's allowed patterns replace the general ones; its blocked patterns add to them. */
    private NeighbourSettings terms(
            String prefix,
            NeighbourSettings general,
            List<URI> urls,
            String principal,
            int weight) {
        Map<FederationKind, List<TopicPattern>> allowed = patterns(prefix + "allow", Map.of());
        return new NeighbourSettings(
                urls,
                principal,
                allowed.isEmpty() ? general.allowed() : allowed,
                patterns(prefix + "block", general.blocked()),
                keys.number(
                        prefix + "rate-per-minute",
                        (int) general.ratePerMinute(),
                        0,
                        Integer.MAX_VALUE),
                weight);
    }

    private Map<FederationKind, List<TopicPattern>> patterns(
            String key, Map<FederationKind, List<TopicPattern>> inherited) {
        Map<FederationKind, List<TopicPattern>> all = new EnumMap<>(FederationKind.class);
        inherited.forEach((kind, patterns) -> all.put(kind, new ArrayList<>(patterns)));
        keys.rules(key, List.of(), FederationValues.PATTERNS, FederationValues::patterns)
                .forEach(
                        one ->
                                all.computeIfAbsent(one.getKey(), kind -> new ArrayList<>())
                                        .add(one.getValue()));
        return all;
    }

    private List<FederationRule> rules() {
        List<FederationRule> rules = new ArrayList<>();
        for (String id : ruleIds) {
            keys.optional(RULE + id, FederationValues.RULE, text -> FederationValues.rule(id, text))
                    .ifPresent(rules::add);
        }
        rules.stream()
                .filter(rule -> rule.targets().contains(self))
                .forEach(
                        rule ->
                                keys.problem(
                                        RULE
                                                + rule.id()
                                                + " would loop: "
                                                + self
                                                + " is this cluster; name only other clusters"));
        return rules;
    }

    DialSettings dialling() {
        DialSettings.Login general =
                login(
                        PREFIX,
                        new DialSettings.Login(PREFIX, self, Optional.empty(), Optional.empty()));
        Map<String, DialSettings.Login> logins = new TreeMap<>();
        clusters.forEach(cluster -> logins.put(cluster, login(LINK + cluster + ".", general)));
        return new DialSettings(
                general,
                logins,
                keys.file(DialSettings.KEY_STORE),
                keys.file(DialSettings.TRUST_STORE),
                keys.file(DialSettings.STORE_PASSWORD_FILE));
    }

    private DialSettings.Login login(String prefix, DialSettings.Login general) {
        String user = keys.user(prefix + "user", general.user());
        Optional<Path> password = keys.file(prefix + "password-file");
        Optional<Path> token = keys.file(prefix + "token-file");
        if (password.isPresent() && token.isPresent()) {
            keys.problem(prefix + "password-file and " + prefix + "token-file exclude each other");
        }
        return password.isPresent() || token.isPresent()
                ? new DialSettings.Login(prefix, user, password, token)
                : new DialSettings.Login(
                        general.keys(), user, general.passwordFile(), general.tokenFile());
    }

    /*
     * Returns the names after a prefix. A misspelt option is refused, because it might have been meant to close something. In an environment variable, a name is in lower case and '_' stands for '-'.
     */
    private Set<String> chosenNames(Iterable<String> names, String prefix, List<String> options) {
        Set<String> all = new TreeSet<>();
        names.forEach(all::add);
        String any = String.join("|", options);
        Pattern asKey =
                Pattern.compile(Pattern.quote(prefix) + "([\\w-]{1,64})(\\.(" + any + "))?");
        Pattern asVariable =
                Pattern.compile(variable(prefix) + "(\\w{1,64}?)(_(" + variable(any) + "))?");
        Set<String> chosen = new TreeSet<>();
        Set<String> variables = new TreeSet<>();
        for (String name : all) {
            Matcher key = asKey.matcher(name);
            Matcher variable = asVariable.matcher(name);
            if (key.matches()) {
                chosen.add(key.group(1));
            } else if (variable.matches()) {
                variables.add(variable.group(1));
            } else if (name.startsWith(prefix) && !all.contains(variable(name))) {
                keys.problem(
                        name
                                + " is not a key; after "
                                + prefix
                                + " comes a name of 1 to 64 letters, digits, '_' and '-'"
                                + (options.isEmpty()
                                        ? ""
                                        : ", and then nothing or one of " + options));
            }
        }
        chosen.forEach(name -> variables.remove(variable(name)));
        variables.forEach(name -> chosen.add(name.toLowerCase(Locale.ROOT).replace('_', '-')));
        return chosen;
    }

    private static String variable(String key) {
        return key.replaceAll("[.-]", "_").toUpperCase(Locale.ROOT);
    }
}
