package io.mpreg.engine.gate;

import io.mpreg.engine.topic.TopicPattern;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * A rule of the configuration or the registry.
 *
 * @param name its name; in the configuration the last part of its key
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
        patterns =
                allows
                        ? List.copyOf(patterns)
                        : patterns.stream().map(TopicPattern::composed).toList();
        subjects = List.copyOf(subjects);
        exceptions = List.copyOf(exceptions);
    }

    /** Returns the rule in the grammar of the configuration. */
    public String text() {
        return (allows ? "allow " : "deny ")
                + (isForAll()
                        ? "all" + (actions.contains(Action.SIGNAL) ? ", signal" : "")
                        : joined(actions, Action::word))
                + " on "
                + joined(patterns, TopicPattern::value)
                + " to "
                + joined(subjects, Subject::written)
                + (exceptions.isEmpty() ? "" : " except " + joined(exceptions, Subject::written));
    }

    private boolean isForAll() {
        return actions.containsAll(Action.all());
    }

    /* A denial of all also outweighs a rule that allows a signal. */
    boolean decides(Action action) {
        return actions.contains(action) || (!allows && isForAll());
    }

    private static <T> String joined(List<T> parts, Function<T, String> word) {
        return parts.stream().map(word).collect(Collectors.joining(", "));
    }

    /* A denial holds for every spelling, and spares only the exact one. */
    boolean appliesTo(Caller caller, Subject.Spelling spelling) {
        return Subject.anyIncludes(subjects, caller, allows ? spelling : Subject.Spelling.FOLDED)
                && !Subject.anyIncludes(
                        exceptions, caller, allows ? spelling : Subject.Spelling.EXACT);
    }
}
