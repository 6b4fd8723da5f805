package io.mpreg.wire.text;

import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** The configuration of a program that has no MicroProfile Config. */
public final class ProcessKeys {

    private ProcessKeys() {}

    /**
     * Returns a system property, or else the environment variable of that name in upper case with
     * underscores.
     */
    public static Optional<String> value(String key) {
        return value(key, System.getenv());
    }

    /** Works like {@link #value(String)} with the given environment. */
    public static Optional<String> value(String key, Map<String, String> environment) {
        String variable = key.replace('.', '_').replace('-', '_').toUpperCase(Locale.ROOT);
        return Optional.ofNullable(System.getProperty(key, environment.get(variable)));
    }
}
