package io.mpreg.config;

import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.engine.selector.MessageSelector;
import io.mpreg.wire.queue.BindingDeclarations;
import io.mpreg.wire.text.ListText;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The key {@code mpreg.queue.bindings}: comma-separated rules of a queue, one pattern and options.
 */
final class BindingKeys {

    private static final String KEY = "mpreg.queue.bindings";
    private static final String FORM =
            "comma-separated rules, each '<queue> <topic pattern> [priority=<n>] [weight=<n>] [guarantee=<guarantee>] [all=true] [enabled=false] [selector=(<condition>)]'";

    private BindingKeys() {}

    static List<QueueBinding> read(ConfigReader keys) {
        return keys.rules(KEY, List.of(), FORM, text -> bindings(text, keys));
    }

    private static List<QueueBinding> bindings(String text, ConfigReader keys) {
        BindingDeclarations declared = new BindingDeclarations();
        for (List<String> words : ListText.rulesWithConditions(text)) {
            String rule = "rule '" + String.join(" ", words) + "'";
            try {
                declared.add(binding(words), rule);
            } catch (IllegalArgumentException | MpregRequestException e) {
                keys.problem(
                        KEY
                                + ": "
                                + rule
                                + " is not valid, "
                                + e.getMessage()
                                + "; it takes "
                                + FORM);
            }
        }
        return declared.all();
    }

    private static String selector(String enclosed) {
        if (!enclosed.startsWith("(") || !enclosed.endsWith(")")) {
            throw new IllegalArgumentException("the selector must stand in parentheses");
        }
        return MessageSelector.parse("selector", enclosed.substring(1, enclosed.length() - 1))
                .text();
    }

    /* With several patterns in a rule, a remark behind the value would bind its queue to every topic. */
    private static QueueBinding binding(List<String> words) {
        if (words.size() < 2) {
            throw new IllegalArgumentException("the pattern is missing");
        }
        int priority = 0;
        int weight = 1;
        boolean enabled = true;
        boolean all = false;
        String selector = "";
        Optional<Guarantee> guarantee = Optional.empty();
        for (String word : words.subList(2, words.size())) {
            int equals = word.indexOf('=');
            String value = word.substring(equals + 1);
            switch (word.substring(0, equals + 1).toLowerCase(Locale.ROOT)) {
                case "priority=" -> priority = Integer.parseInt(value);
                case "weight=" -> weight = Integer.parseInt(value);
                case "enabled=" -> enabled = ValueParser.flag(value);
                case "all=" -> all = ValueParser.flag(value);
                case "selector=" -> selector = selector(value);
                case "guarantee=" ->
                        guarantee = Optional.of(ValueParser.constant(Guarantee.class, value));
                default ->
                        throw new IllegalArgumentException(
                                "'"
                                        + word
                                        + "' is no option, and a further pattern needs a rule of its own");
            }
        }
        return new QueueBinding(
                        words.get(0),
                        List.of(words.get(1)),
                        priority,
                        weight,
                        enabled,
                        guarantee,
                        all)
                .selector(selector);
    }
}
