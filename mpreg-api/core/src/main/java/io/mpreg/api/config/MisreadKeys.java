package io.mpreg.api.config;

import io.mpreg.api.config.ConfigCalls.Setting;
import io.mpreg.wire.text.ListText;
import io.mpreg.wire.text.SavedText;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The keys that a server has misread from a properties file. Its loader takes a byte order mark or
 * a no-break space for a part of the key, and reads UTF-16 as UTF-8. A key that only has such
 * characters around it is found under its proper name; any other is unreadable.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class MisreadKeys {

    /** The mark of UTF-8, read as ISO 8859-1. */
    private static final String LATIN_MARK = "ï»¿";

    private final ConfigCalls config;
    private final Set<String> names = new LinkedHashSet<>();
    private final Map<String, String> misread = new HashMap<>();
    private final Set<String> unreadable = new HashSet<>();

    MisreadKeys(ConfigCalls config) {
        this.config = config;
        config.forEachName(this::add);
    }

    private void add(String name) {
        String key = SavedText.strip(name.replace(LATIN_MARK, ""));
        if (name.indexOf('\0') >= 0) {
            addUnreadable(name);
        } else if (key.equals(name)) {
            names.add(name);
        } else if (key.isEmpty()) {
            // Blanks follow the mark, so the whole line has become the value.
            addUnreadable(String.valueOf(config.setting(name).written()));
        } else {
            inActiveProfile(key)
                    .ifPresent(
                            active -> {
                                names.add(active);
                                misread.put(active, name);
                            });
        }
    }

    private void addUnreadable(String line) {
        String key = line.replaceFirst("(?s)[=:\\s].*", "").replaceAll("[^!-~]", "");
        names.add(key);
        unreadable.add(key);
    }

    /** Returns a key without its profile, or empty if that profile is not active. */
    private Optional<String> inActiveProfile(String key) {
        if (!key.startsWith("%")) {
            return Optional.of(key);
        }
        return Optional.ofNullable(config.setting("mp.config.profile").expanded())
                .map(profiles -> ListText.of(profiles).words())
                .orElse(List.of())
                .stream()
                .map(profile -> "%" + profile + ".")
                .filter(key::startsWith)
                .map(prefix -> key.substring(prefix.length()))
                .findFirst();
    }

    /** Returns the proper names of all keys. */
    Set<String> names() {
        return names;
    }

    /**
     * Returns the value of a key from the source with the highest ordinal.
     *
     * @throws IllegalArgumentException if the key is set but unreadable, or its expression names a
     *     misread key
     */
    Setting value(String key) {
        Setting value = config.setting(winner(key));
        String written = String.valueOf(value.written());
        if (unreadable.contains(key)
                || misread.keySet().stream().anyMatch(other -> refersTo(written, other))) {
            throw new IllegalArgumentException(
                    "the server misreads a properties file; save it as UTF-8 without a byte order mark");
        }
        return value;
    }

    private boolean refersTo(String written, String key) {
        return (written.contains("${" + key + "}") || written.contains("${" + key + ":"))
                && !key.equals(winner(key));
    }

    /** Returns the name under which a key has its value. */
    private String winner(String key) {
        Setting proper = config.setting(key);
        String name = misread.get(key);
        if (name == null) {
            return key;
        }
        Setting marked = config.setting(name);
        // Within one file a profile wins, and otherwise the later line.
        int lead = Integer.compare(marked.ordinal(), proper.ordinal());
        return proper.written() == null || lead > 0 || (lead == 0 && name.contains("%"))
                ? name
                : key;
    }
}
