package io.mpreg.api.cdi.config;

import io.mpreg.wire.text.SavedText;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The profile {@code dev} of MicroProfile Config, whose defaults suit a debugger and hot reloads.
 */
public final class DevProfile {

    /** The key that names the profiles. */
    public static final String KEY = "mp.config.profile";

    /** A time that outlasts a breakpoint. */
    public static final Duration PATIENCE = Duration.ofHours(1);

    private DevProfile() {}

    /** Returns whether the profile is among the active ones. */
    public static boolean isActive(Function<String, Optional<String>> configuration) {
        return configuration.apply(KEY).stream()
                .flatMap(all -> Stream.of(all.split(",", -1)))
                .map(SavedText::strip)
                .anyMatch("dev"::equals);
    }
}
