package io.mpreg.cli.jms.wiring;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mpreg.cli.jms.declaration.JndiName;
import io.mpreg.cli.jms.declaration.ResourceKind;
import java.util.Collections;
import java.util.HexFormat;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * A queue, a topic or a connection factory of the adapter.
 *
 * @param name the name of the queue or topic; empty for a factory
 * @param properties further properties of the adapter's class
 */
public record Resource(ResourceKind kind, String name, Map<String, String> properties) {
    /** The id of the adapter on both servers. */
    public static final String ADAPTER = "mpreg-jms";

    private static final Pattern FRAGILE = Pattern.compile("\\$(?=\\{)|\\p{Cntrl}|^ | $");

    public Resource {
        properties = Collections.unmodifiableMap(new TreeMap<>(properties));
    }

    /** Creates a resource without properties; a factory ignores the name. */
    public static Resource of(ResourceKind kind, String name) {
        return new Resource(kind, kind == ResourceKind.FACTORY ? "" : name, Map.of());
    }

    /** Escapes a text, one to one, so that it is a plain word for both servers. */
    public static String word(String text) {
        StringBuilder word = new StringBuilder();
        for (byte each : text.getBytes(UTF_8)) {
            boolean plain =
                    each > 0 && (Character.isLetterOrDigit(each) || each == '.' || each == '-');
            word.append(plain ? Character.toString(each) : "_%02x".formatted(each));
        }
        return word.toString();
    }

    /**
     * Returns the name in a form that neither server changes. Neither has an escape for a variable,
     * so MPREG's own escape hides the characters, and gives the same queue or topic.
     */
    public String literalName() {
        return FRAGILE.matcher(name)
                .replaceAll(
                        found ->
                                HexFormat.of()
                                        .withPrefix("%")
                                        .withUpperCase()
                                        .formatHex(found.group().getBytes(UTF_8)));
    }

    /** Returns the properties with the name. */
    public Map<String, String> allProperties() {
        Map<String, String> all = new TreeMap<>(properties);
        if (kind != ResourceKind.FACTORY) {
            all.put(kind.word() + "Name", literalName());
        }
        return all;
    }

    /** Returns a name of the server for this destination, which all applications share. */
    public JndiName ownName() {
        String variant = Boolean.parseBoolean(properties.get("json")) ? "json-" : "";
        return new JndiName(
                "java:/%s/%s%s/%s".formatted(ADAPTER, variant, kind.word(), word(name)));
    }

    @Override
    public String toString() {
        return (kind.word() + " " + name).strip();
    }
}
