package io.mpreg.engine.queue.repair;

import io.mpreg.api.queue.RedriveSpec;
import io.mpreg.engine.queue.spi.MessageContent;
import io.mpreg.engine.topic.TopicName;
import io.mpreg.engine.topic.TopicPattern;
import java.util.Map;
import java.util.Optional;

/** The topic and the headers by which a redrive or a move selects messages. */
public record ContentFilter(Optional<TopicPattern> pattern, Map<String, String> headers) {
    /** The filter that takes all messages. */
    static final ContentFilter ALL = new ContentFilter(Optional.empty(), Map.of());

    /** Returns the filter of a request, or refuses its pattern. */
    public static ContentFilter of(RedriveSpec spec) {
        return new ContentFilter(spec.topic().map(TopicPattern::of), spec.headers());
    }

    /** Returns whether no content has to be read. */
    public boolean takesAll() {
        return pattern.isEmpty() && headers.isEmpty();
    }

    public boolean takes(MessageContent content) {
        boolean topic =
                pattern.isEmpty()
                        || content.topic()
                                .map(name -> pattern.get().matches(TopicName.of(name)))
                                .orElse(false);
        return topic && content.headers().contains(headers);
    }
}
