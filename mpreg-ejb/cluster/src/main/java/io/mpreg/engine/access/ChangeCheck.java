package io.mpreg.engine.access;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.engine.access.AccessEntry.Kind;
import io.mpreg.engine.gate.AccessSettings;
import io.mpreg.engine.gate.Action;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.Gate;
import io.mpreg.engine.gate.PermissionRule;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.gate.RoleNames;
import io.mpreg.engine.gate.StoredAccess;
import io.mpreg.engine.gate.Subject;
import io.mpreg.wire.name.NameCharacters;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The conditions of one caller's change of the {@link AccessBook}.
 *
 * <p>The node does not know the server's users, so it cannot count administrators. But it knows
 * one: the caller. No change may take the right to change from the caller, or from the role as
 * such. The registry orders the changes and each is checked against its predecessor, so the author
 * of the last one can always undo it.
 */
record ChangeCheck(Gate gate, Permissions by) {
    static final int MAX_RATE = 100_000_000;

    private static final Pattern RULE_NAME =
            Pattern.compile("[\\p{L}\\p{N}_][\\p{L}\\p{N}._-]{0,99}");
    private static final Pattern CONTROL = Pattern.compile("[\\p{Cc}\\p{Cs}&&[^\\t\\r\\n]]");
    private static final int MAX_RULE_LENGTH = 8_192;
    private static final int MAX_TEXT_LENGTH = 256;
    private static final String OPEN =
            "this node is open, so its clients need no user; set mpreg.transport.secured";

    /** An administrator whom no rule can name. */
    private static final Caller ANY_ADMIN =
            new Caller("", "\0", Set.of(RoleNames.ADMIN), Caller.Origin.REMOTE);

    private static final Caller ANONYMOUS = new Caller("", "", Set.of(), Caller.Origin.REMOTE);

    /** Returns whether a caller may change rules, limits and blocks. */
    static boolean mayChange(Permissions caller) {
        return hasRole(caller) && caller.allows(Action.TRANSPORT, Permissions.CHANGE);
    }

    private static boolean hasRole(Permissions caller) {
        return !caller.settings().secured()
                || caller.caller().hasRole(RoleNames.ADMIN)
                || caller.caller().origin() == Caller.Origin.NODE;
    }

    void authorize() {
        if (!hasRole(by)) {
            throw by.deny(
                    Action.TRANSPORT, Permissions.CHANGE, "this needs the role " + RoleNames.ADMIN);
        }
        by.authorize(Action.TRANSPORT, Permissions.CHANGE);
    }

    /** Checks one entry or removal by itself. */
    void validate(AccessEntry entry) {
        if (entry.removed()) {
            return;
        }
        if (entry.kind() == Kind.RULE) {
            validateRule(entry);
            return;
        }
        if (!gate.configured().secured()) {
            throw MpregRequestException.field("user", OPEN);
        }
        if (Caller.folded(entry.name()).isEmpty() || !isText(entry.name(), MAX_TEXT_LENGTH)) {
            throw MpregRequestException.field(
                    "user", "it must have 1 to " + MAX_TEXT_LENGTH + " printable characters");
        }
        if (!isText(entry.text(), MAX_TEXT_LENGTH)) {
            throw MpregRequestException.field(
                    "reason", "it may have up to " + MAX_TEXT_LENGTH + " printable characters");
        }
    }

    private static boolean isText(String text, int longest) {
        return text.length() <= longest && !CONTROL.matcher(text).find();
    }

    private void validateRule(AccessEntry entry) {
        AccessSettings configured = gate.configured();
        if (entry.name().length() > MAX_TEXT_LENGTH
                || !RULE_NAME.matcher(NameCharacters.withoutMarks(entry.name())).matches()) {
            throw wrong(
                    entry,
                    "rule",
                    "a name has 1 to 100 letters, digits, '.', '_' and '-', and begins with no '.' or '-'");
        }
        checkNotConfigured(entry.name());
        if (!isText(entry.text(), MAX_RULE_LENGTH)) {
            throw wrong(
                    entry,
                    "text",
                    "it may have up to " + MAX_RULE_LENGTH + " printable characters");
        }
        List<String> problems = new ArrayList<>();
        PermissionRule rule =
                new RuleParser(entry.text(), configured.roles(), problems::add)
                        .rule(entry.name())
                        .orElseThrow(() -> wrong(entry, "text", String.join("; ", problems)));
        for (Subject subject : rule.subjects()) {
            if (!configured.secured()
                    && (subject.kind() == Subject.Kind.USER
                            || subject.kind() == Subject.Kind.ROLE)) {
                throw wrong(entry, "text", "it names " + subject + ", but " + OPEN);
            }
        }
    }

    private static MpregException wrong(AccessEntry entry, String field, String reason) {
        String name = entry.name().substring(0, Math.min(entry.name().length(), MAX_TEXT_LENGTH));
        return MpregException.of(
                ErrorCode.BAD_REQUEST,
                "rule '" + name + "' is not valid: " + reason,
                Map.of("rule", name, "field", field, "reason", reason));
    }

    void checkNotConfigured(String rule) {
        if (gate.configured().rules().stream().anyMatch(one -> one.name().equals(rule))) {
            throw MpregException.of(
                    ErrorCode.CONFLICT,
                    "rule '"
                            + rule
                            + "' is in the configuration (mpreg.security.rule."
                            + rule
                            + "), and can be changed or removed only there",
                    Map.of("rule", rule));
        }
    }

    /** Checks the step from one book to the next. */
    void checkStep(AccessBook from, AccessBook to, List<AccessEntry> changes) {
        changes.stream()
                .filter(entry -> !entry.removed())
                .map(AccessEntry::kind)
                .distinct()
                .forEach(to::checkSize);

        StoredAccess before = from.access(gate.configured());
        StoredAccess after = to.access(gate.configured());
        Caller caller = by.caller();
        // The caller was authorized by this node's rules, which another change may have overtaken.
        if (!gate.configured().exempts(caller) && !mayChange(gate.preview(before, caller))) {
            throw by.deny(
                    Action.TRANSPORT,
                    Permissions.CHANGE,
                    "another change has just taken this right");
        }
        checkKept(before, after, caller, "you", changes);
        checkKept(before, after, ANY_ADMIN, "the role " + RoleNames.ADMIN, changes);
        if (!gate.configured().secured()) {
            checkKept(before, after, ANONYMOUS, "the clients of this open node", changes);
        }
        // A flood under the name of a limited user would leave no request for the undoing.
        if (changes.stream().anyMatch(entry -> entry.kind() != Kind.RULE && !entry.removed())
                && gate.preview(after, caller).limits().isLimited()) {
            throw lockout(
                    "your own user would be limited; only an administrator without a limit can limit or block users",
                    Optional.empty());
        }
    }

    private void checkKept(
            StoredAccess before,
            StoredAccess after,
            Caller caller,
            String who,
            List<AccessEntry> changes) {
        if (loses(caller, before, after)) {
            Optional<String> rule = culprit(after, caller, changes);
            throw lockout(
                    rule.map(name -> "rule '" + name + "'").orElse("it")
                            + " would take from "
                            + who
                            + " the right to list and change rules (monitor on "
                            + AccessRules.LIST
                            + ", transport on "
                            + Permissions.CHANGE
                            + ")"
                            + (rule.isPresent() && gate.configured().secured()
                                    ? "; add 'except role:admin'"
                                    : ""),
                    rule);
        }
    }

    /* Each right counts by itself, because a caller can change rules without listing them. */
    private boolean loses(Caller caller, StoredAccess before, StoredAccess after) {
        Permissions had = gate.preview(before, caller);
        Permissions has = gate.preview(after, caller);
        return (mayChange(had) && !mayChange(has))
                || (had.allows(Action.MONITOR, AccessRules.LIST)
                        && !has.allows(Action.MONITOR, AccessRules.LIST));
    }

    /** Returns a changed rule that locks a caller out by itself. */
    private Optional<String> culprit(StoredAccess after, Caller caller, List<AccessEntry> changes) {
        List<String> changed =
                changes.stream()
                        .filter(entry -> entry.kind() == Kind.RULE)
                        .map(AccessEntry::name)
                        .toList();
        return after.rules().stream()
                .filter(rule -> changed.contains(rule.name()))
                .filter(
                        rule ->
                                loses(
                                        caller,
                                        StoredAccess.NONE,
                                        new StoredAccess(List.of(rule), Map.of(), Set.of())))
                .map(PermissionRule::name)
                .findFirst();
    }

    private static MpregException lockout(String reason, Optional<String> rule) {
        return MpregException.of(
                ErrorCode.CONFLICT,
                "the change could lock out the last administrator: " + reason,
                rule.map(name -> Map.<String, Object>of("lockout", true, "rule", name))
                        .orElse(Map.of("lockout", true)));
    }
}
