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

    static boolean anyIncludes(List<Subject> subjects, Caller caller) {
        return subjects.stream().anyMatch(subject -> subject.includes(caller));
    }

    /* Registries such as LDAP accept any case of a name, which must not evade a denial. */
    static boolean anyResembles(List<Subject> subjects, Caller caller) {
        return subjects.stream()
                .anyMatch(
                        subject ->
                                subject.kind == Kind.USER
                                        ? subject.name.equalsIgnoreCase(caller.principal())
                                        : subject.includes(caller));
    }

    private boolean includes(Caller caller) {
        return switch (kind) {
            case USER -> name.equals(caller.principal());
            case ROLE -> caller.hasRole(name);
            case APPLICATION ->
                    caller.origin() == Caller.Origin.LOCAL && name.equals(caller.application());
            case ANONYMOUS -> caller.isAnonymous();
            case EVERYONE -> true;
        };
    }

    @Override
    public String toString() {
        return kind.name().toLowerCase(Locale.ROOT) + (name.isEmpty() ? "" : ":" + name);
    }
}
