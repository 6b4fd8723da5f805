package io.mpreg.config;

import io.mpreg.api.rpc.EventDependency.Condition;
import io.mpreg.api.rpc.EventDependency.Operator;
import io.mpreg.engine.cache.spi.CacheEvent;
import io.mpreg.engine.cache.spi.EventRule;
import io.mpreg.engine.cache.spi.Invalidation;
import io.mpreg.engine.cache.spi.InvalidationTrigger;
import io.mpreg.engine.topic.TopicPattern;
import io.mpreg.wire.text.ListText;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parser of cache rules: comma-separated rules of space-separated words. */
final class CacheRules {

    static final String TRIGGERS =
            "comma-separated rules, each '<topic pattern> <region> key|pattern|tag|dependency"
                    + " <value>'";

    static final String EVENTS =
            "comma-separated rules, each '<region pattern> <event>[+<event>...] [<field>=<value>"
                    + " | <field>><value> | <field><<value> | <field>?]...'";

    private static final Pattern COMPARISON = Pattern.compile("([^=<>?]+)([=<>])(.+)");

    private CacheRules() {}

    /** Parses {@code mpreg.cache.invalidate-on}. */
    static List<InvalidationTrigger> triggers(String text) {
        return rules(text, CacheRules::trigger);
    }

    /** Parses {@code mpreg.cache.event-rules}. */
    static List<EventRule> events(String text) {
        return rules(text, CacheRules::event);
    }

    private static <T> List<T> rules(String text, Function<String[], T> rule) {
        return ListText.rules(text).stream()
                .map(fields -> rule.apply(fields.toArray(String[]::new)))
                .toList();
    }

    private static InvalidationTrigger trigger(String[] words) {
        if (words.length != 4) {
            throw new IllegalArgumentException(String.join(" ", words));
        }
        Invalidation.By by = ValueParser.constant(Invalidation.By.class, words[2]);
        return new InvalidationTrigger(
                TopicPattern.of(words[0]), words[1], new Invalidation(by, words[3]));
    }

    private static EventRule event(String[] words) {
        if (words.length < 2) {
            throw new IllegalArgumentException(String.join(" ", words));
        }
        List<Condition> conditions = new ArrayList<>();
        for (int i = 2; i < words.length; i++) {
            conditions.add(condition(words[i]));
        }
        return new EventRule(
                TopicPattern.of(words[0]),
                ValueParser.constants(CacheEvent.class, words[1].replace('+', ',')),
                conditions);
    }

    private static Condition condition(String text) {
        if (text.endsWith("?") && text.length() > 1) {
            return new Condition(text.substring(0, text.length() - 1), Operator.EXISTS, true);
        }
        Matcher comparison = COMPARISON.matcher(text);
        if (!comparison.matches()) {
            throw new IllegalArgumentException(text);
        }
        Operator operator =
                switch (comparison.group(2)) {
                    case "=" -> Operator.EQUALS;
                    case ">" -> Operator.GREATER;
                    default -> Operator.LESS;
                };
        return new Condition(comparison.group(1), operator, operand(comparison.group(3)));
    }

    /** Parses a number or a boolean; anything else stays text. */
    private static Object operand(String text) {
        if (text.equals("true") || text.equals("false")) {
            return Boolean.valueOf(text);
        }
        try {
            BigDecimal number = new BigDecimal(text);
            return number.scale() == 0 && number.precision() < 19
                    ? (Object) number.longValueExact()
                    : number;
        } catch (NumberFormatException e) {
            return text;
        }
    }
}
