package io.mpreg.engine.gate;

import java.util.List;
import java.util.Locale;

/**
 * The callers that a rule or the profile applies to.
 *
 * @param kind the property of the caller that is compared
 * @param name the user, role or application; otherwise empty
 */
public record Subject(Kind kind, String name) {

    /** The ways to name callers. */
    public enum Kind {
        USER,
        ROLE,
        APPLICATION,
        ANONYMOUS,
        EVERYONE
    }

    /** The ways in which a registry may compare the names of users. The node cannot tell which. */
    enum Spelling {
        EXACT,
        FOLDED
    }

    static boolean anyIncludes(List<Subject> subjects, Caller caller, Spelling spelling) {
        return subjects.stream().anyMatch(subject -> subject.includes(caller, spelling));
    }

    private boolean includes(Caller caller, Spelling spelling) {
        return switch (kind) {
            case USER ->
                    (spelling == Spelling.EXACT || caller.principal().isEmpty())
                            ? name.equals(caller.principal())
                            : Caller.folded(name).equals(Caller.folded(caller.principal()));
            case ROLE -> caller.hasRole(name);
            case APPLICATION -> caller.isApplication(name);
            case ANONYMOUS -> caller.isAnonymous();
            case EVERYONE -> true;
        };
    }

    /** Returns the subject as a rule has it. */
    String written() {
        return name.matches("[^\\s,]*")
                ? toString()
                : new Subject(kind, '"' + name + '"').toString();
    }

    @Override
    public String toString() {
        return kind.name().toLowerCase(Locale.ROOT) + (name.isEmpty() ? "" : ":" + name);
    }
}
