package io.mpreg.engine.definitions.spi;

import io.mpreg.wire.Fields;
import io.mpreg.wire.text.EditDistance;
import java.util.Collection;
import java.util.Comparator;
import java.util.Locale;

/** The message for a misspelt key. */
final class Spelling {

    private Spelling() {}

    static String unknown(String what, String given, Collection<String> known) {
        String shown = Fields.shortened(given);
        return "there is no "
                + what
                + " '"
                + shown
                + "'; "
                + known.stream()
                        .filter(key -> distance(shown, key) <= Math.max(1, shown.length() / 3))
                        .min(Comparator.comparingInt(key -> distance(shown, key)))
                        .map(key -> "did you mean '" + key + "'?")
                        .orElse("choose from " + String.join(", ", known));
    }

    private static int distance(String given, String key) {
        return EditDistance.between(
                given.toLowerCase(Locale.ROOT).replaceAll("[-_ ]", ""),
                key.toLowerCase(Locale.ROOT));
    }
}
