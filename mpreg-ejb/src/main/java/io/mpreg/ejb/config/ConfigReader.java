package io.mpreg.ejb.config;

import io.mpreg.api.MpregConfigException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Reads configuration keys and collects everything that is wrong with them.
 *
 * <p><b>Not</b> safe for use by several threads.
 */
final class ConfigReader {

    private final Function<String, Optional<String>> source;
    private final Set<String> read = new LinkedHashSet<>();
    private final Set<String> problems = new LinkedHashSet<>();
    private final List<String> notices = new ArrayList<>();

    /**
     * @param source the value of a key, if it is set
     */
    ConfigReader(Function<String, Optional<String>> source) {
        this.source = source;
    }

    /** The keys that were asked for. */
    Set<String> read() {
        return read;
    }

    /** What is wrong, a line a problem. */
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

    /**
     * Says that a key has no effect, if it is set.
     *
     * @param reason why it has none
     */
    void withoutEffect(String key, String reason) {
        value(key)
                .ifPresent(text -> notices.add(key + " = '" + text + "' has no effect: " + reason));
    }

    String text(String key, String otherwise) {
        return value(key).orElse(otherwise);
    }

    boolean flag(String key, boolean otherwise) {
        return convert(key, otherwise, "true or false", ValueParser::flag);
    }

    /**
     * A flag whose default is less safe than what somebody may have meant: it may be left out, but
     * an empty value, such as that of an environment variable without one, is refused.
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

    int number(String key, int otherwise, int least, int most) {
        return convert(
                key,
                otherwise,
                "a whole number from " + least + " to " + most,
                text -> (int) ValueParser.within(Long.parseLong(text), least, most));
    }

    double fraction(String key, double otherwise) {
        return convert(key, otherwise, "a number from 0 to 1", text -> ValueParser.fraction(text));
    }

    Duration duration(String key, Duration otherwise, Duration least, Duration most) {
        return convert(
                key,
                otherwise,
                (least.isZero() ? "0 or " : "")
                        + "a duration from "
                        + ValueParser.text(least.isZero() ? Duration.ofMillis(1) : least)
                        + " to "
                        + ValueParser.text(most)
                        + ", such as 500ms, 30s or PT1M",
                text -> ValueParser.within(ValueParser.duration(text), least, most));
    }

    long size(String key, long otherwise, long least, long most) {
        return convert(
                key,
                otherwise,
                "a size from " + least + " to " + most + " bytes, such as 64KiB or 1MiB",
                text -> ValueParser.within(ValueParser.size(text), least, most));
    }

    /** A size, or a share of a whole in percent, from 1 MiB to nine tenths of the whole. */
    long share(String key, long otherwise, long whole) {
        long least = 1 << 20;
        long most = Math.max(least, whole / 10 * 9);
        return convert(
                key,
                otherwise,
                "a size from "
                        + least
                        + " to "
                        + most
                        + " bytes or a share of the heap, such as 200MiB or 40%",
                text -> ValueParser.within(ValueParser.share(text, whole), least, most));
    }

    <E extends Enum<E>> E choice(String key, E otherwise) {
        Class<E> type = otherwise.getDeclaringClass();
        return convert(
                key,
                otherwise,
                "one of " + List.of(type.getEnumConstants()),
                text -> ValueParser.constant(type, text));
    }

    /** Words parted by commas; {@code none} for none. */
    Set<String> words(String key, Set<String> otherwise) {
        return convert(key, otherwise, "words parted by commas", ValueParser::words);
    }

    /** A name of a node or a cluster. */
    String name(String key, String otherwise) {
        return convert(
                key,
                otherwise,
                "1 to 64 letters, digits, '_' and '-'",
                text -> ValueParser.name(text));
    }

    /** Any number of constants parted by commas; {@code none} for none of them. */
    <E extends Enum<E>> Set<E> choices(String key, Class<E> type, Set<E> otherwise) {
        return convert(
                key,
                otherwise,
                "none, or some of " + List.of(type.getEnumConstants()) + " parted by commas",
                text -> ValueParser.constants(type, text));
    }

    /** Rules in a text form of their own. */
    <T> List<T> rules(String key, List<T> otherwise, String valid, Function<String, List<T>> form) {
        return convert(key, otherwise, valid, form);
    }

    private <T> T convert(String key, T otherwise, String valid, Function<String, T> conversion) {
        Optional<String> text = value(key);
        if (text.isEmpty()) {
            return otherwise;
        }
        try {
            return conversion.apply(text.get());
        } catch (IllegalArgumentException | ArithmeticException e) {
            problems.add(key + " = '" + text.get() + "' is not valid, it takes " + valid);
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
            return source.apply(key).map(String::strip);
        } catch (MpregConfigException e) {
            problems.add(e.getMessage());
            return Optional.empty();
        }
    }
}
