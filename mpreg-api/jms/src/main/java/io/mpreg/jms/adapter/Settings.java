package io.mpreg.jms.adapter;

import io.mpreg.api.MpregConfigException;
import io.mpreg.api.MpregException;
import io.mpreg.jms.link.ConnectionOptions;
import io.mpreg.jms.message.ObjectFilter;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;

/** The properties of an adapter, a factory or an activation, and their conversion from text. */
record Settings(Map<String, String> values) {

    Settings {
        values = Map.copyOf(values);
    }

    /** Returns these values, and the other ones for properties that are not set here. */
    Settings over(Settings defaults) {
        Map<String, String> all = new HashMap<>(defaults.values);
        all.putAll(values);
        return new Settings(all);
    }

    /** Returns a value; empty if it is not set. */
    String text(String name) {
        return values.getOrDefault(name, "");
    }

    boolean flag(String name, boolean otherwise) {
        return choice(name, "true", "false").map("true"::equals).orElse(otherwise);
    }

    /** Returns the one of some words that a property has, whatever its case and hyphens. */
    Optional<String> choice(String name, String... words) {
        if (text(name).isEmpty()) {
            return Optional.empty();
        }
        for (String word : words) {
            if (letters(word).equalsIgnoreCase(letters(text(name)))) {
                return Optional.of(word);
            }
        }
        throw wrong(name, "use " + String.join(" or ", words));
    }

    private static String letters(String word) {
        return word.replace("-", "").replace("_", "");
    }

    /** Returns a number from 1 to 1000. */
    int count(String name, int otherwise) {
        String text = text(name);
        if (text.isEmpty()) {
            return otherwise;
        }
        int value = text.matches("[0-9]{1,4}") ? Integer.parseInt(text) : 0;
        if (value < 1 || value > 1000) {
            throw wrong(name, "use a number from 1 to 1000");
        }
        return value;
    }

    /** Returns the options of the connections. */
    ConnectionOptions options() {
        ConnectionOptions defaults = ConnectionOptions.DEFAULT;
        return defaults.clientId(values.get("clientId"))
                .prefetch(count("prefetch", defaults.prefetch()))
                .createQueues(flag("createQueues", defaults.createQueues()))
                .objectFilter(objectFilter());
    }

    private ObjectFilter objectFilter() {
        try {
            return ObjectFilter.of(text("objectFilter"));
        } catch (IllegalArgumentException | MpregException e) {
            throw wrong("objectFilter", "write it as jdk.serialFilter: " + e.getMessage());
        }
    }

    /** Returns the refusal of a property's value. */
    MpregException wrong(String name, String remedy) {
        return MpregConfigException.of(
                List.of("the property " + name + " is '" + text(name) + "'; " + remedy));
    }

    @Override
    public String toString() {
        return "the properties " + new TreeSet<>(values.keySet());
    }
}
