package io.mpreg.config;

import io.mpreg.api.MpregConfigException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.engine.admin.spi.EffectiveSetting;
import io.mpreg.wire.SizeText;
import io.mpreg.wire.text.ListText;
import io.mpreg.wire.text.MalformedTextException;
import io.mpreg.wire.text.SavedText;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Reads configuration keys and collects everything that is wrong with them. It returns values and
 * does not tell whether a key is set, because a default that is written down must change nothing.
 *
 * <p><b>Not</b> safe for use by several threads.
 */
final class ConfigReader {

    private final Function<String, Optional<String>> source;
    private final Set<String> read = new LinkedHashSet<>();
    private final Set<String> problems = new LinkedHashSet<>();
    private final List<String> notices = new ArrayList<>();
    private final Map<String, String> defaults = new HashMap<>();

    /** The texts of the keys whose values differ from their defaults. */
    private final Map<String, String> changed = new HashMap<>();

    /** Creates a reader over a function that returns the value of a key, if it is set. */
    ConfigReader(Function<String, Optional<String>> source) {
        this.source = source;
    }

    /** The keys that were asked for. */
    Set<String> read() {
        return read;
    }

    /** Returns the problems found so far, one line each. */
    List<String> problems() {
        return List.copyOf(problems);
    }

    /** Adds a problem that concerns more than one key. */
    void problem(String text) {
        problems.add(text);
    }

    /** Values that are valid and have no effect, a line each. */
    List<String> notices() {
        return notices;
    }

    /** Adds a notice about a key that was read, unless its value equals the default. */
    void noticeUnlessDefault(String key, String remark) {
        if (changed.containsKey(key)) {
            notices.add(key + " = '" + changed.get(key) + "' " + remark);
        }
    }

    /** Adds a notice that a key has no effect, unless its value equals the default. */
    void withoutEffect(String key, String reason) {
        noticeUnlessDefault(key, "has no effect: " + reason);
    }

    /** Returns the keys read so far. Those that are set have an empty source. */
    List<EffectiveSetting> settings() {
        List<EffectiveSetting> all = new ArrayList<>();
        for (String key : List.copyOf(read)) {
            String fallback = defaults.getOrDefault(key, "");
            Optional<String> given = value(key);
            all.add(
                    new EffectiveSetting(
                            key,
                            given.orElse(fallback),
                            fallback,
                            given.isPresent() ? "" : "default"));
        }
        return all;
    }

    /**
     * Sets the text of a default that does not print as it is written. Call it after reading the
     * key.
     */
    void showDefault(String key, String text) {
        defaults.put(key, text);
    }

    private static String shown(Object value) {
        if (value instanceof Collection<?> items) {
            return items.stream()
                    .map(ConfigReader::shown)
                    .sorted()
                    .collect(Collectors.joining(", "));
        }
        return value instanceof Duration time ? ValueParser.text(time) : String.valueOf(value);
    }

    String text(String key, String otherwise) {
        return convert(key, otherwise, "any text", text -> text);
    }

    boolean flag(String key, boolean otherwise) {
        return convert(key, otherwise, "true or false", ValueParser::flag);
    }

    /**
     * Reads a flag whose default is the less safe choice. The key may be absent, but an empty
     * value, such as an empty environment variable, is refused.
     */
    boolean deliberateFlag(String key, boolean otherwise) {
        if (text(key).filter(String::isEmpty).isPresent()) {
            problems.add(
                    key
                            + " = '' is not valid, it takes true or false; without the key it is "
                            + otherwise);
        }
        return flag(key, otherwise);
    }

    int number(String key, int otherwise, int min, int max) {
        return convert(
                key,
                otherwise,
                ValueParser.numbers(min, max),
                text -> ValueParser.number(text, min, max));
    }

    double fraction(String key, double otherwise) {
        return convert(key, otherwise, "a number from 0 to 1", ValueParser::fraction);
    }

    double positiveFraction(String key, double otherwise) {
        double value = fraction(key, otherwise);
        if (value == 0) {
            problems.add(key + " = '0' is not valid, it takes a number above 0 up to 1");
            return otherwise;
        }
        return value;
    }

    Duration duration(String key, Duration otherwise, Duration min, Duration max) {
        return convert(
                key,
                otherwise,
                ValueParser.durations(min, max),
                text -> ValueParser.duration(text, min, max));
    }

    long size(String key, long otherwise, long min, long max) {
        return convert(
                key,
                otherwise,
                "a size from " + min + " to " + max + " bytes, such as 64KiB or 1MiB",
                text -> ValueParser.within(SizeText.of(text), min, max));
    }

    /** Reads a size that fits an {@code int}. */
    int intSize(String key, int otherwise, int min, int max) {
        return (int) size(key, otherwise, min, max);
    }

    /** A size, or a share of a whole in percent, from 1 MiB to nine tenths of the whole. */
    long share(String key, long otherwise, long whole) {
        long min = 1 << 20;
        long max = Math.max(min, whole / 10 * 9);
        return convert(
                key,
                otherwise,
                "a size from "
                        + min
                        + " to "
                        + max
                        + " bytes or a share of the heap, such as 200MiB or 40%",
                text -> ValueParser.within(ValueParser.share(text, whole), min, max));
    }

    <E extends Enum<E>> E choice(String key, E otherwise) {
        Class<E> type = otherwise.getDeclaringClass();
        return convert(
                key,
                otherwise,
                "one of " + List.of(type.getEnumConstants()),
                text -> ValueParser.constant(type, text));
    }

    /** Reads the name of a user. */
    String user(String key, String otherwise) {
        return convert(key, otherwise, "the name of a user", ListText::single);
    }

    /** A name of a node or a cluster. */
    String name(String key, String otherwise) {
        return convert(key, otherwise, "1 to 64 letters, digits, '_' and '-'", ValueParser::name);
    }

    /** Reads comma-separated enum constants; {@code none} is the empty set. */
    <E extends Enum<E>> Set<E> choices(String key, Class<E> type, Set<E> otherwise) {
        return convert(
                key,
                otherwise,
                "none, or some of " + List.of(type.getEnumConstants()) + ", comma-separated",
                text -> ValueParser.constants(type, text));
    }

    /** Reads a list with the given parser. */
    <T> List<T> rules(String key, List<T> otherwise, String valid, Function<String, List<T>> form) {
        return convert(key, otherwise, valid, form);
    }

    /** Reads a value that has no default. */
    <T> Optional<T> optional(String key, String valid, Function<String, T> parser) {
        return rules(key, List.of(), valid, text -> List.of(parser.apply(text))).stream()
                .findFirst();
    }

    Optional<Path> file(String key) {
        return optional(key, "a file", Path::of);
    }

    /** Reads a value with the given parser, which throws if the text is not {@code valid}. */
    <T> T convert(String key, T otherwise, String valid, Function<String, T> conversion) {
        defaults.put(key, shown(otherwise));
        Optional<String> text = value(key);
        if (text.isEmpty()) {
            return otherwise;
        }
        try {
            T value = conversion.apply(text.get());
            if (!value.equals(otherwise)) {
                changed.put(key, text.get());
            }
            return value;
        } catch (IllegalArgumentException | ArithmeticException | MpregRequestException e) {
            String cause = e instanceof MalformedTextException ? e.getMessage() + "; " : "";
            problems.add(
                    key + " = '" + text.get() + "' is not valid, " + cause + "it takes " + valid);
            return otherwise;
        }
    }

    /** An empty value counts as none, as in MicroProfile Config. */
    private Optional<String> value(String key) {
        return text(key).filter(text -> !text.isEmpty());
    }

    private Optional<String> text(String key) {
        read.add(key);
        try {
            return source.apply(key).map(SavedText::strip);
        } catch (MpregConfigException e) {
            problems.add(e.getMessage());
            return Optional.empty();
        }
    }
}
