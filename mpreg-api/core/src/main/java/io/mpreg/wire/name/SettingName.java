package io.mpreg.wire.name;

import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The spellings of a setting: {@code ackTimeout} in an annotation, {@code ack-timeout} in a key,
 * and {@code ackTimeoutMs} in the protocol.
 *
 * <p><b>Threads.</b> Stateless.
 */
public final class SettingName {

    private static final Pattern MILLIS = Pattern.compile("(?<=[a-z])Ms$|[-_](?i:ms)$");

    private static final Pattern HYPHEN = Pattern.compile("-([a-z])(?=[^.]*$)");

    private SettingName() {}

    /** Returns the name among those that another spells. */
    public static Optional<String> find(String given, Collection<String> names) {
        return names.contains(given)
                ? Optional.of(given)
                : names.stream().filter(name -> letters(name).equals(letters(given))).findFirst();
    }

    private static String letters(String name) {
        return MILLIS.matcher(name)
                .replaceFirst("")
                .replaceAll("[-_]", "")
                .toLowerCase(Locale.ROOT)
                .replace("retaintime", "retain")
                .replace("timetolive", "ttl");
    }

    /** Returns the other spellings of a key's last part. */
    public static List<String> otherSpellings(String key) {
        String camel =
                HYPHEN.matcher(key).replaceAll(found -> found.group(1).toUpperCase(Locale.ROOT));
        return camel.equals(key) ? List.of(key + "Ms") : List.of(camel, camel + "Ms");
    }

    /** Returns the name of a member as a key spells it. */
    public static String ofKey(String member) {
        return member.replaceAll("(?=[A-Z])", "-").toLowerCase(Locale.ROOT);
    }

    /** Returns whether a name gives a bare number its unit. */
    public static boolean isMillis(String name) {
        return MILLIS.matcher(name).find();
    }

    /** Returns a value with the unit that the name implies. */
    public static String withUnit(String name, String value) {
        return isMillis(name) && value.matches("\\d+") ? value + "ms" : value;
    }
}
