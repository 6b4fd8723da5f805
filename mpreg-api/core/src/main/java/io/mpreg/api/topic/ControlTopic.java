package io.mpreg.api.topic;

import io.mpreg.wire.name.TemplateText;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * One of the {@link ControlTopics}. Names are escaped as the node escapes them.
 *
 * <p><b>Threads.</b> Immutable.
 *
 * <p><b>Failure.</b> {@link io.mpreg.api.ErrorCode#BAD_REQUEST} names a parameter whose value
 * cannot stand in the topic.
 *
 * @since 0.2
 */
public abstract sealed class ControlTopic {

    final TemplateText text;

    private ControlTopic(String template, int parameters) {
        text = new TemplateText(template, parameters);
    }

    /** Returns the pattern that matches all topics of this template. */
    public String pattern() {
        return text.fill();
    }

    /**
     * Returns the parameter values in the topic of an event; empty if it belongs to another
     * template.
     */
    public Optional<List<String>> read(String topic) {
        return text.read(topic);
    }

    @Override
    public String toString() {
        return text.toString();
    }

    /** A template with one parameter. */
    public static final class One extends ControlTopic {

        One(String template) {
            super(template, 1);
        }

        /** Returns the topic for a value. */
        public String topic(String value) {
            return text.fill(Objects.requireNonNull(value, "value"));
        }
    }

    /** A template with two parameters. */
    public static final class Two extends ControlTopic {

        Two(String template) {
            super(template, 2);
        }

        /** Returns the topic for two values. */
        public String topic(String first, String second) {
            return text.fill(
                    Objects.requireNonNull(first, "first"),
                    Objects.requireNonNull(second, "second"));
        }

        /** Returns the pattern for this first value and any second one. */
        public String withFirst(String value) {
            return text.fill(Objects.requireNonNull(value, "value"));
        }

        /** Returns the pattern for this second value and any first one. */
        public String withSecond(String value) {
            return text.fill(null, Objects.requireNonNull(value, "value"));
        }
    }
}
