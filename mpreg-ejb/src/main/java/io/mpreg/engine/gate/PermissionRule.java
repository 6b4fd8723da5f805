package io.mpreg.engine.gate;

import io.mpreg.engine.topic.TopicPattern;
import java.util.List;

/**
 * A configured rule.
 *
 * @param name the last part of its key
 * @param allows whether it allows or denies
 * @param actions the actions that it decides
 * @param patterns the topics, queues, functions, regions or operations
 * @param subjects the callers that it applies to
 * @param exceptions the callers that are exempt from it
 */
public record PermissionRule(
        String name,
        boolean allows,
        List<Action> actions,
        List<TopicPattern> patterns,
        List<Subject> subjects,
        List<Subject> exceptions) {

    public PermissionRule {
        actions = List.copyOf(actions);
        patterns = List.copyOf(patterns);
        subjects = List.copyOf(subjects);
        exceptions = List.copyOf(exceptions);
    }

    boolean appliesTo(Caller caller) {
        return (allows
                        ? Subject.anyIncludes(subjects, caller)
                        : Subject.anyResembles(subjects, caller))
                && !Subject.anyIncludes(exceptions, caller);
    }
}
