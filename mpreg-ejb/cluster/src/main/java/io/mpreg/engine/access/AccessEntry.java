package io.mpreg.engine.access;

import io.mpreg.engine.gate.Caller;

/**
 * A stored rule, limit or block. The components are the fields of its JSON in the registry.
 *
 * @param name the rule, or the user
 * @param text the text of a rule, or the reason for a limit or block
 * @param perSecond the rate of a limit; otherwise 0
 * @param by the user who has made the last change; empty if there is none
 * @param changed the time of that change in milliseconds, later than those before it
 * @param removed true for the mark of a removal, which wins against an older entry in a merge
 */
public record AccessEntry(
        Kind kind,
        String name,
        String text,
        int perSecond,
        String by,
        long changed,
        boolean removed) {

    /** The kinds of entries. */
    public enum Kind {
        RULE,
        LIMIT,
        BLOCK
    }

    /** Creates an entry that is not stored yet. */
    static AccessEntry of(Kind kind, String name, String text, int perSecond) {
        return new AccessEntry(kind, name, text, perSecond, "", 0, false);
    }

    static AccessEntry removal(Kind kind, String name) {
        return new AccessEntry(kind, name, "", 0, "", 0, true);
    }

    /** Returns the identity of the entry. All spellings of a user share it. */
    String key() {
        return kind + " " + (kind == Kind.RULE ? name : Caller.folded(name));
    }

    boolean saysTheSame(AccessEntry other) {
        return removed == other.removed && text.equals(other.text) && perSecond == other.perSecond;
    }

    AccessEntry madeBy(String user, long time) {
        return new AccessEntry(kind, name, text, perSecond, user, time, removed);
    }

    AccessEntry laterThan(AccessEntry other) {
        return madeBy(by, Math.max(changed, other.changed + 1));
    }
}
