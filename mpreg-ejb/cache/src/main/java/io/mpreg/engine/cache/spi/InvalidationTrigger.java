package io.mpreg.engine.cache.spi;

import io.mpreg.engine.topic.Taxonomy;
import io.mpreg.engine.topic.TopicName;
import io.mpreg.engine.topic.TopicPattern;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * An invalidation that messages trigger.
 *
 * @param on the topics of the messages, from any system
 * @param region the target region, which need not exist yet
 */
public record InvalidationTrigger(TopicPattern on, String region, Invalidation invalidation) {

    /**
     * Validates the trigger.
     *
     * @throws io.mpreg.api.MpregRequestException if the region or the invalidation is not valid
     */
    public InvalidationTrigger {
        Objects.requireNonNull(on, "on");
        CacheNames.region(region);
        invalidation.check();
    }

    /** Returns whether the completion or failure of a command can match the pattern. */
    public boolean isOfCommands() {
        // A command id is one segment. Try an arbitrary id and each literal of the pattern.
        return Stream.concat(Stream.of("any"), Stream.of(on.value().split("\\.")))
                .filter(id -> !id.equals("*") && !id.equals("#"))
                .anyMatch(id -> matches("completed", id) || matches("failed", id));
    }

    /**
     * Returns the patterns to listen on. One without wildcards also stands for the successful calls
     * of the function with that name.
     */
    public List<TopicPattern> patterns() {
        return Taxonomy.RPC_FUNCTION_COMPLETED
                .topicIfValid(on.value())
                .map(topic -> List.of(on, TopicPattern.of(topic.value())))
                .orElse(List.of(on));
    }

    private boolean matches(String end, String id) {
        return on.matches(TopicName.of("mpreg.rpc.command." + id + '.' + end));
    }
}
