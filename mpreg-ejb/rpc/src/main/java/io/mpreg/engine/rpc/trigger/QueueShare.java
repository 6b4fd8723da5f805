package io.mpreg.engine.rpc.trigger;

import io.mpreg.api.MpregException;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.engine.declaration.DeclaredTopics;
import io.mpreg.engine.declaration.ReceiverKeys;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.pubsub.spi.FunctionQueue;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The part that one provider has in the queue of its function, beside the applications that declare
 * that function.
 *
 * @param declared empty for an engine without a registry
 */
record QueueShare(
        Optional<DeclaredTopics> declared,
        FunctionQueue queue,
        FunctionSpec spec,
        Caller provider) {

    private DeclaredTopics.Use use() {
        return new DeclaredTopics.Use(
                provider,
                ReceiverKeys.ofName("function", spec.name()),
                queue.patterns(),
                TopicTriggers.storedPatterns(spec));
    }

    /** Returns the reason why the provider must leave the queue alone; empty if it need not. */
    Optional<MpregException> conflict() {
        return declared.flatMap(all -> all.conflict(use(), subject(), queue.queue()));
    }

    /** Throws the {@link #conflict}, or else records the provider's patterns as its own. */
    void admit() {
        declared.ifPresent(all -> all.admit(use(), subject(), queue.queue()));
    }

    private String subject() {
        return "function '" + spec.name() + "'";
    }

    /**
     * Makes the queue collect for the provider, and keeps the patterns of other applications. It
     * blocks.
     */
    void bind(Optional<String> resultTopic) {
        admit();
        DeclaredTopics.Use use = use();
        List<String> others = declared.map(all -> all.ofOthers(use)).orElse(List.of());
        queue.bind(Stream.concat(use.wanted().stream(), others.stream()).toList(), resultTopic);
    }
}
