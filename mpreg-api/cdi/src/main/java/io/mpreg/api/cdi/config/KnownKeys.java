package io.mpreg.api.cdi.config;

import io.mpreg.wire.name.SettingName;
import io.mpreg.wire.text.EditDistance;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The set of valid configuration keys, used to detect misspelt ones.
 *
 * <p>An environment variable maps to a key by the rules of MicroProfile Config: every character
 * other than a letter or digit becomes an underscore, and the name may be in upper case.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class KnownKeys {

    private static final Pattern NO_LETTER_OR_DIGIT = Pattern.compile("[^A-Za-z0-9]");

    private final String prefix;
    private final Set<String> keys;
    private final Set<String> spellings = new HashSet<>();
    private final Set<String> variables = new HashSet<>();

    /**
     * Creates the set.
     *
     * @param prefix the common prefix of the keys, including its dot
     */
    public KnownKeys(String prefix, Collection<String> keys) {
        this.prefix = prefix;
        this.keys = new TreeSet<>(keys);
        for (String key : keys) {
            spellings.add(key);
            spellings.addAll(SettingName.otherSpellings(key));
        }
        for (String key : spellings) {
            variables.add(variable(key));
            variables.add(underscored(key));
        }
    }

    /**
     * A key that is set but unknown.
     *
     * @param name the name as configured
     * @param nearest the most similar known name, if one is close enough
     */
    public record Unknown(String name, Optional<String> nearest) {

        /** Returns the warning for the log. */
        @Override
        public String toString() {
            return "configuration key "
                    + name
                    + " is not known to MPREG and has no effect"
                    + nearest.map(key -> "; is " + key + " meant?").orElse("");
        }
    }

    public Set<String> keys() {
        return Collections.unmodifiableSet(keys);
    }

    /** Returns the unknown names that look like keys of this set, in alphabetical order. */
    public List<Unknown> unknown(Iterable<String> names) {
        Set<String> all = new TreeSet<>();
        Set<String> set = new HashSet<>();
        for (String name : names) {
            all.add(name);
            if (isVariable(name)) {
                set.add(variable(name));
            }
        }
        List<Unknown> unknown = new ArrayList<>();
        for (String name : all) {
            if (isVariable(name)) {
                misspeltVariable(name).ifPresent(unknown::add);
            } else if (name.startsWith(prefix)
                    && !spellings.contains(name)
                    // MicroProfile Config lists environment variables a second time, with dots.
                    && !set.contains(variable(name))) {
                unknown.add(new Unknown(name, nearest(name, keys)));
            }
        }
        return List.copyOf(unknown);
    }

    /**
     * Returns the unknown names, with the environment variables below the prefix that resemble no
     * key.
     */
    public List<Unknown> allUnknown(Iterable<String> names) {
        List<Unknown> all = new ArrayList<>(unknown(names));
        for (String name : names) {
            if (name.startsWith(variable(prefix))
                    && !variables.contains(name)
                    && misspeltVariable(name).isEmpty()) {
                all.add(new Unknown(name, Optional.empty()));
            }
        }
        return all;
    }

    /**
     * Reports an environment variable only if a known one is similar. Other software uses the same
     * prefix, such as Kubernetes for a service named after the product.
     */
    private Optional<Unknown> misspeltVariable(String name) {
        if (!variable(name).startsWith(variable(prefix)) || variables.contains(name)) {
            return Optional.empty();
        }
        return nearest(variable(name), keys.stream().map(KnownKeys::variable).toList())
                .map(key -> new Unknown(name, Optional.of(key)));
    }

    private static boolean isVariable(String name) {
        return underscored(name).equals(name);
    }

    private static String variable(String name) {
        return underscored(name).toUpperCase(Locale.ROOT);
    }

    private static String underscored(String name) {
        return NO_LETTER_OR_DIGIT.matcher(name).replaceAll("_");
    }

    /** Returns the closest candidate, if it differs in at most about a third of the characters. */
    private Optional<String> nearest(String name, Iterable<String> candidates) {
        int least = Math.max(3, (name.length() - prefix.length()) / 3 + 1);
        @Nullable String nearest = null;
        for (String candidate : candidates) {
            int distance = EditDistance.between(name, candidate);
            if (distance < least) {
                least = distance;
                nearest = candidate;
            }
        }
        return Optional.ofNullable(nearest);
    }
}
