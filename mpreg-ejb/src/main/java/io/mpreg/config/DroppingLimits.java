package io.mpreg.config;

import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * Reads the limits beyond which a node drops confirmed messages. Their default is a word, so that
 * no number means both "keep" and "drop". Any other value gets a notice that says what is lost.
 */
final class DroppingLimits {

    private static final String NEVER = "never";
    private static final Pattern NO_LIMIT =
            Pattern.compile("(?i)never|none|off|forever|infinite|unlimited|no[ _-]limit");

    private DroppingLimits() {}

    /** Reads a number; {@code loss} continues a sentence that begins with the setting. */
    static Optional<Integer> number(ConfigReader keys, String key, int max, String loss) {
        return read(
                keys,
                key,
                ValueParser.numbers(1, max),
                text -> ValueParser.number(text, 1, max),
                loss);
    }

    /** Reads a duration; {@code loss} continues a sentence that begins with the setting. */
    static Optional<Duration> duration(
            ConfigReader keys, String key, Duration min, Duration max, String loss) {
        return read(
                keys,
                key,
                ValueParser.durations(min, max),
                text -> ValueParser.duration(text, min, max),
                loss);
    }

    private static <T> Optional<T> read(
            ConfigReader keys, String key, String valid, Function<String, T> parser, String loss) {
        Optional<T> limit =
                keys.convert(
                        key,
                        Optional.empty(),
                        valid + ", or " + NEVER,
                        text ->
                                NO_LIMIT.matcher(text).matches()
                                        ? Optional.empty()
                                        : Optional.of(parser.apply(text)));
        keys.showDefault(key, NEVER);
        keys.noticeUnlessDefault(
                key, loss + "; to prevent that, set it to " + NEVER + ", the default");
        return limit;
    }
}
