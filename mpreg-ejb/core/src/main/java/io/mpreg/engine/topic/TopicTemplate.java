package io.mpreg.engine.topic;

import io.mpreg.api.MpregRequestException;
import io.mpreg.wire.name.TemplateText;
import java.util.Optional;

/**
 * A topic with named parameters, such as <code>mpreg.rpc.level.{level}.started</code>.
 *
 * <p>The subtype, {@link One} or {@link Two}, gives the number of parameters. <code>{name}</code>
 * accepts only a valid segment; <code>{name%}</code> accepts any text and escapes it reversibly.
 *
 * <p><b>Threads.</b> Immutable.
 */
public abstract sealed class TopicTemplate {

    private final TemplateText text;

    private TopicTemplate(String text, int count) {
        this.text = new TemplateText(text, count);
    }

    /** A template with one parameter. */
    public static One one(String text) {
        return new One(text);
    }

    /** A template with two parameters. */
    public static Two two(String text) {
        return new Two(text);
    }

    final String fill(String... values) {
        return text.fill(values);
    }

    @Override
    public String toString() {
        return text.toString();
    }

    /** A template with one parameter. */
    public static final class One extends TopicTemplate {

        private One(String text) {
            super(text, 1);
        }

        /**
         * Returns the topic for a value.
         *
         * @throws MpregRequestException {@link io.mpreg.api.ErrorCode#BAD_REQUEST} naming the
         *     invalid parameter
         */
        public TopicName topic(String value) {
            return TopicName.of(fill(value));
        }

        /** Returns the topic for a value; empty if the value is invalid or too long for it. */
        public Optional<TopicName> topicIfValid(String value) {
            try {
                return Optional.of(topic(value));
            } catch (MpregRequestException e) {
                return Optional.empty();
            }
        }
    }

    /** A template with two parameters. */
    public static final class Two extends TopicTemplate {

        private Two(String text) {
            super(text, 2);
        }

        /**
         * Returns the topic for two values.
         *
         * @throws MpregRequestException {@link io.mpreg.api.ErrorCode#BAD_REQUEST} naming the
         *     invalid parameter
         */
        public TopicName topic(String first, String second) {
            return TopicName.of(fill(first, second));
        }
    }
}
