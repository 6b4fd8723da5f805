package io.mpreg.engine.topic;

import io.mpreg.api.MpregRequestException;
import io.mpreg.wire.name.TopicGrammar;
import java.nio.charset.StandardCharsets;

/**
 * The configured limits of the topics that clients send on, within those of the grammar.
 *
 * @param maxSegments {@code mpreg.topic.max-segments}: the segment limit of a topic that clients
 *     send on
 * @param maxBytes {@code mpreg.topic.max-bytes}: the UTF-8 length limit of a topic that clients
 *     send on
 */
public record TopicBounds(int maxSegments, int maxBytes) {

    /** The limits of the grammar. */
    public static final TopicBounds WIDEST =
            new TopicBounds(TopicGrammar.MAX_SEGMENTS, TopicGrammar.MAX_BYTES);

    /** Refuses a topic beyond the limits. */
    public void check(TopicName topic) {
        if (topic.segments() > maxSegments) {
            throw MpregRequestException.field(
                    "topic",
                    "it has "
                            + topic.segments()
                            + " segments, at most "
                            + maxSegments
                            + " are allowed (mpreg.topic.max-segments)");
        }
        if (maxBytes < TopicGrammar.MAX_BYTES
                && topic.value().length() * 3 > maxBytes
                && topic.value().getBytes(StandardCharsets.UTF_8).length > maxBytes) {
            throw MpregRequestException.field(
                    "topic", "it is longer than " + maxBytes + " bytes (mpreg.topic.max-bytes)");
        }
    }
}
