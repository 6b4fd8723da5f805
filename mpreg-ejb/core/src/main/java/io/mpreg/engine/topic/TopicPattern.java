package io.mpreg.engine.topic;

import io.mpreg.wire.name.NameCharacters;
import io.mpreg.wire.name.SegmentMatcher;
import io.mpreg.wire.name.TopicGrammar;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A valid pattern of topics: segments joined by dots, of which {@code *} stands for one segment and
 * {@code #} for any number of them.
 *
 * @param value the pattern as text
 */
public record TopicPattern(String value) implements Comparable<TopicPattern> {

    public TopicPattern {
        TopicGrammar.checkPattern(value);
    }

    /**
     * Parses a pattern.
     *
     * @throws io.mpreg.api.MpregRequestException {@link io.mpreg.api.ErrorCode#BAD_REQUEST} naming
     *     the segment and the reason
     */
    public static TopicPattern of(String value) {
        return new TopicPattern(value);
    }

    /** Returns the pattern in the form that denials compare, {@link NameCharacters#composed}. */
    public TopicPattern composed() {
        String composed = NameCharacters.composed(value);
        return composed.equals(value) ? this : of(composed);
    }

    /**
     * Returns the pattern of the control topics that a leading wildcard matches, if there are any.
     */
    public Optional<TopicPattern> controlPart() {
        String rest =
                value.startsWith("*.") ? value.substring(2) : value.startsWith("#") ? value : "";
        return rest.isEmpty() ? Optional.empty() : Optional.of(of(TopicName.CONTROL_PREFIX + rest));
    }

    /** Returns whether the pattern has no wildcard. */
    public boolean isLiteral() {
        return value.indexOf('*') < 0 && value.indexOf('#') < 0;
    }

    /**
     * Returns whether this pattern matches a topic. To match many patterns, register them with the
     * router.
     */
    public boolean matches(TopicName topic) {
        return SegmentMatcher.matches(value, topic.value());
    }

    /** Returns whether this pattern matches a dotted name that need not be a valid topic. */
    public boolean matchesName(String name) {
        return SegmentMatcher.matches(value, name);
    }

    /**
     * Returns whether this pattern matches every topic that another one matches. The limits on the
     * length of topics play no part.
     */
    public boolean covers(TopicPattern other) {
        return other.isLiteral()
                ? SegmentMatcher.matches(value, other.value)
                : PatternRelations.covers(value, other.value);
    }

    /** Returns whether some topic, of any length, matches both patterns. */
    public boolean overlaps(TopicPattern other) {
        return PatternRelations.overlaps(value, other.value);
    }

    /**
     * Returns topics that it matches, with none, one and two unusual segments for each {@code #}. A
     * narrower pattern misses one of them.
     */
    public List<TopicName> examples() {
        return Stream.of("", ".%", ".%.%")
                .map(run -> ("." + value).replace(".#", run).replace('*', '%'))
                .filter(topic -> !topic.isEmpty())
                .map(topic -> TopicName.of(topic.substring(1)))
                .toList();
    }

    @Override
    public int compareTo(TopicPattern other) {
        return value.compareTo(other.value);
    }

    @Override
    public String toString() {
        return value;
    }
}
