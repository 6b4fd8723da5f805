package io.mpreg.api.spi;

import io.mpreg.api.MpregException;
import io.mpreg.wire.DurationText;
import io.mpreg.wire.name.NameGrammar;
import io.mpreg.wire.name.TopicGrammar;
import io.mpreg.wire.text.LogText;
import io.mpreg.wire.text.SavedText;
import io.mpreg.wire.transaction.RefusalKind;
import java.time.Duration;
import java.util.Optional;

/**
 * The rules of every node that an adapter applies itself, as when it checks its configuration
 * before it has a node.
 *
 * <p><b>Threads.</b> Stateless.
 *
 * <p><b>Failure.</b> A check fails with {@link io.mpreg.api.ErrorCode#BAD_REQUEST}.
 *
 * @since 0.3
 */
public final class NodeConventions {

    private NodeConventions() {}

    /** Checks the name of a queue. */
    public static void checkQueue(String name) {
        NameGrammar.checkQueue(name);
    }

    /** Returns whether a text can be the name of a region of the cache. */
    public static boolean isRegion(String name) {
        return NameGrammar.isRegion(name);
    }

    /**
     * Returns the text of a file as editors save it: UTF-8 or UTF-16, with or without a byte order
     * mark.
     *
     * @throws IllegalArgumentException if it has another encoding
     */
    public static String savedText(byte[] file) {
        return SavedText.decode(file);
    }

    /** Checks a topic, which has no wildcards. */
    public static void checkTopic(String topic) {
        TopicGrammar.checkTopic(topic);
    }

    /** Checks a pattern of topics. */
    public static void checkPattern(String pattern) {
        TopicGrammar.checkPattern(pattern);
    }

    /** Reads a duration such as {@code 30s} or {@code PT1M}; empty unless it is above zero. */
    public static Optional<Duration> duration(String text) {
        return DurationText.parse(text);
    }

    /** Returns whether a refused send or publication may succeed when it is repeated later. */
    public static boolean isTransient(MpregException refusal) {
        return RefusalKind.isTransient(refusal);
    }

    /** Returns a text that may quote a client as one line of bounded length, for the log. */
    public static String forLog(String text) {
        return LogText.message(text);
    }

    /**
     * Percent-encodes the characters that the name of a queue may not have.
     *
     * @since 0.4
     */
    public static String escape(String name) {
        return NameGrammar.escape(name);
    }
}
