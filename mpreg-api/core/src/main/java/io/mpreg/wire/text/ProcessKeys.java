package io.mpreg.wire.text;

import java.util.Locale;
import java.util.Optional;

/** The configuration of a program that has no MicroProfile Config. */
public final class ProcessKeys {

    private ProcessKeys() {}

    /**
     * Returns a system property, or else the environment variable of that name in upper case with
     * underscores.
     */
    public static Optional<String> value(String key) {
        String variable = key.replace('.', '_').replace('-', '_').toUpperCase(Locale.ROOT);
        return Optional.ofNullable(System.getProperty(key, System.getenv(variable)));
    }
}
