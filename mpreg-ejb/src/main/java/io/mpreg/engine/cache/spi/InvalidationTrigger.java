package io.mpreg.engine.cache.spi;

import io.mpreg.engine.topic.TopicName;
import io.mpreg.engine.topic.TopicPattern;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Messages that invalidate something.
 *
 * @param on the topics of the messages, of whichever system they are
 * @param region where something is dropped; it need not be there yet
 * @param invalidation is dropped
 */
public record InvalidationTrigger(TopicPattern on, String region, Invalidation invalidation) {

    /**
     * @throws io.mpreg.api.MpregRequestException if the region or what is dropped is not valid
     */
    public InvalidationTrigger {
        Objects.requireNonNull(on, "on");
        CacheNames.region(region);
        invalidation.check();
    }

    /** Whether the end of a command can be such a message. */
    public boolean isOfCommands() {
        // A command's id is one segment: any, or one that the pattern names.
        return Stream.concat(Stream.of("any"), Stream.of(on.value().split("\\.")))
                .filter(id -> !id.equals("*") && !id.equals("#"))
                .anyMatch(id -> matches("completed", id) || matches("failed", id));
    }

    private boolean matches(String end, String id) {
        return on.matches(TopicName.of("mpreg.rpc.command." + id + '.' + end));
    }
}
