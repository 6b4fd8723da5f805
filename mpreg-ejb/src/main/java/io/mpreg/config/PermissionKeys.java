package io.mpreg.config;

import io.mpreg.engine.access.RuleParser;
import io.mpreg.engine.gate.AccessSettings;
import io.mpreg.engine.gate.PermissionRule;
import io.mpreg.engine.gate.PublicPage;
import io.mpreg.engine.gate.Subject;
import io.mpreg.engine.session.OperationTable;
import io.mpreg.engine.session.spi.RuleReview;
import io.mpreg.engine.topic.TopicPattern;
import io.mpreg.wire.text.ListText;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The keys below {@code mpreg.security.}: rules, the profile for public pages, and the limits of a
 * user.
 */
final class PermissionKeys {
    private static final String RULE = "mpreg.security.rule.";
    private static final String PAGE = "mpreg.security.public-page.";
    private static final int MANY = 100_000_000;

    private enum Fallback {
        ROLES,
        DENY
    }

    private PermissionKeys() {}

    static AccessSettings read(ConfigReader keys, Iterable<String> names, boolean secured) {
        AccessSettings preset = AccessSettings.defaults();
        List<String> added =
                keys.rules(
                        "mpreg.security.roles",
                        List.of(),
                        "comma-separated roles",
                        text -> ListText.of(text).entries());
        List<String> roles =
                Stream.concat(preset.roles().stream(), added.stream()).distinct().toList();
        List<PermissionRule> rules = new ArrayList<>();
        for (String key : ruleKeys(keys, names)) {
            String name = key.substring(RULE.length());
            parser(keys, key, roles)
                    .rule(key.contains(".") ? name : name.toLowerCase(Locale.ROOT))
                    .ifPresent(rules::add);
        }
        PublicPage page =
                new PublicPage(
                        parser(keys, PAGE + "members", roles).subjects(),
                        pagePatterns(keys, PAGE + "subscribe"),
                        pagePatterns(keys, PAGE + "call"),
                        keys.number(PAGE + "rate", preset.page().rate(), 1, MANY),
                        keys.number(PAGE + "user-rate", preset.page().userRate(), 1, MANY));
        if (page.members().stream().anyMatch(member -> member.kind() == Subject.Kind.APPLICATION)) {
            keys.problem(
                    PAGE + "members is not valid, an application is no page; limit it by rules");
        }
        double share = keys.positiveFraction("mpreg.security.user-share", preset.userShare());
        AccessSettings settings =
                new AccessSettings(
                        secured,
                        keys.choice("mpreg.security.default", Fallback.ROLES) == Fallback.DENY,
                        roles,
                        rules,
                        page,
                        keys.number("mpreg.security.user-sessions", preset.userSessions(), 1, MANY),
                        share,
                        keys.flag("mpreg.security.exempt-admins", preset.exemptAdmins()));
        for (PermissionRule rule : rules) {
            RuleReview.warnings(settings, rule, OperationTable.ALL.actions())
                    .forEach(warning -> keys.notices().add(RULE + rule.name() + " " + warning));
        }
        return settings;
    }

    private static RuleParser parser(ConfigReader keys, String key, List<String> roles) {
        String text = keys.text(key, "");
        return new RuleParser(
                text,
                roles,
                reason -> keys.problem(key + " = '" + text + "' is not valid, " + reason));
    }

    private static List<TopicPattern> pagePatterns(ConfigReader keys, String key) {
        List<TopicPattern> patterns = parser(keys, key, List.of()).patterns();
        if (patterns.size() > 1 && patterns.contains(TopicPattern.of("#"))) {
            keys.notices().add(key + " has the pattern '#' among others, so it allows every name");
        }
        return patterns;
    }

    /* MicroProfile Config may list an environment variable a second time, with dots. */
    private static Set<String> ruleKeys(ConfigReader keys, Iterable<String> names) {
        Set<String> found = new TreeSet<>();
        for (String name : names) {
            String key = dotted(name);
            if (key.startsWith(RULE) && key.length() > RULE.length()) {
                found.add(name);
            } else if (key.startsWith("mpreg.security.rule")) {
                keys.problem(
                        name + " is not valid, each rule has a key of the form " + RULE + "<name>");
            }
        }
        Set<String> withDots =
                found.stream()
                        .filter(name -> name.contains("."))
                        .map(PermissionKeys::dotted)
                        .collect(Collectors.toSet());
        found.removeIf(name -> !name.contains(".") && withDots.contains(dotted(name)));
        return found;
    }

    private static String dotted(String name) {
        return name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", ".");
    }
}
