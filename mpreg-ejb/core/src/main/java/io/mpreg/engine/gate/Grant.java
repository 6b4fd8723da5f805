package io.mpreg.engine.gate;

import io.mpreg.engine.topic.NamePatterns;
import io.mpreg.engine.topic.TopicName;
import io.mpreg.engine.topic.TopicPattern;
import io.mpreg.wire.name.NameCharacters;
import io.mpreg.wire.name.SegmentMatcher;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The names on which one action is allowed. Callers with the same terms share an instance.
 *
 * <p><b>Threads.</b> Thread-safe. The memo holds only allowed names, so a race costs at most
 * another match.
 */
final class Grant {
    private static final int MEMO_SLOTS = 512;
    private static final int MAX_MEMO_LENGTH = 128;

    /** The origin of the allowed patterns. */
    enum Source {
        ROLE,
        RULES,
        PROFILE,
        /** The role or the rules, depending on whether another spelling is the same user. */
        SPELLING
    }

    /** A name must match {@code allowed} and {@code limit}, and none of the rules that deny. */
    record Terms(
            Source source,
            List<TopicPattern> allowed,
            List<TopicPattern> limit,
            List<PermissionRule> denying) {

        /** The terms of a blocked user. The denial also stops what an owner needs no right for. */
        static final Terms BLOCKED =
                new Terms(
                        Source.RULES,
                        List.of(),
                        List.of(
                                new PermissionRule(
                                        "block",
                                        false,
                                        List.of(Action.values()),
                                        RoleDefaults.EVERYTHING,
                                        List.of(),
                                        List.of())));

        Terms(Source source, List<TopicPattern> allowed, List<PermissionRule> denying) {
            this(source, allowed, RoleDefaults.EVERYTHING, denying);
        }

        /** Narrows these terms to those that the caller has under any spelling of its name. */
        Terms within(Terms folded) {
            if (equals(folded)) {
                return this;
            }
            boolean same = source == folded.source || folded.source == Source.PROFILE;
            return new Terms(
                    same ? folded.source : Source.SPELLING, allowed, folded.allowed, denying);
        }

        /** Selects the terms for a caller from the rules that apply to it. */
        static Terms of(
                AccessSettings settings,
                List<PermissionRule> rules,
                Caller caller,
                boolean page,
                Action action) {
            List<TopicPattern> allowed = new ArrayList<>();
            List<PermissionRule> denying = new ArrayList<>();
            for (PermissionRule rule : rules) {
                if (!rule.decides(action)) {
                    continue;
                }
                if (rule.allows()) {
                    allowed.addAll(rule.patterns());
                } else {
                    denying.add(rule);
                }
            }
            if (caller.origin() == Caller.Origin.NODE || caller.hasRole(RoleNames.ADMIN)) {
                return new Terms(Source.ROLE, RoleDefaults.EVERYTHING, denying);
            }
            if (page) {
                return new Terms(Source.PROFILE, settings.page().patterns(action), denying);
            }
            return allowed.isEmpty() && !settings.denyByDefault()
                    ? new Terms(Source.ROLE, RoleDefaults.patterns(caller, action), denying)
                    : new Terms(Source.RULES, allowed, denying);
        }
    }

    private final Terms terms;
    private final NamePatterns allowed;
    private final NamePatterns limit;
    private final NamePatterns denied;
    private final boolean total;
    private final @Nullable String[] memo;

    Grant(Terms terms) {
        this.terms = terms;
        this.allowed = new NamePatterns(terms.allowed);
        this.limit = new NamePatterns(terms.limit);
        this.denied =
                new NamePatterns(
                        terms.denying.stream().flatMap(rule -> rule.patterns().stream()).toList());
        this.total =
                terms.denying.isEmpty()
                        && terms.allowed.containsAll(RoleDefaults.EVERYTHING)
                        && terms.limit.containsAll(RoleDefaults.EVERYTHING);
        this.memo = new String[total || isEmpty() ? 1 : MEMO_SLOTS];
    }

    Source source() {
        return terms.source;
    }

    boolean isTotal() {
        return total;
    }

    boolean isEmpty() {
        return terms.allowed.isEmpty() || terms.limit.isEmpty();
    }

    /** Returns whether the role alone decides. */
    boolean isDefault() {
        return terms.source == Source.ROLE && terms.denying.isEmpty();
    }

    boolean allows(String name) {
        if (total) {
            return true;
        }
        int slot = name.hashCode() & (memo.length - 1);
        if (name.equals(memo[slot])) {
            return true;
        }
        boolean allows =
                allowed.matches(name) && (!isLimited() || limit.matches(name)) && !denies(name);
        if (allows && name.length() <= MAX_MEMO_LENGTH) {
            memo[slot] = name;
        }
        return allows;
    }

    /** Returns whether a rule or the profile allows a name, and not merely a role. */
    boolean lists(String name) {
        return (terms.source == Source.RULES || terms.source == Source.PROFILE) && allows(name);
    }

    /** Returns whether a rule that names an action denies it on a name. */
    boolean deniesExpressly(Action action, String name) {
        return denies(name)
                && terms.denying.stream()
                        .filter(rule -> rule.actions().contains(action))
                        .flatMap(rule -> rule.patterns().stream())
                        .anyMatch(
                                pattern ->
                                        SegmentMatcher.matches(
                                                pattern.value(), NameCharacters.composed(name)));
    }

    private boolean isLimited() {
        return !terms.limit.equals(RoleDefaults.EVERYTHING);
    }

    boolean hasDenials() {
        return !terms.denying.isEmpty();
    }

    boolean denies(String name) {
        return hasDenials() && denied.matches(NameCharacters.composed(name));
    }

    boolean covers(TopicPattern wanted) {
        return total
                || (allowed.covers(wanted)
                        && (!isLimited() || limit.covers(wanted))
                        && denyingRule(wanted).isEmpty());
    }

    Optional<String> denyingRule(String name) {
        return firstDenying(
                pattern -> SegmentMatcher.matches(pattern.value(), NameCharacters.composed(name)));
    }

    /* Only a pattern that begins with "mpreg." receives control topics. */
    Optional<String> denyingRule(TopicPattern wanted) {
        return firstDenying(
                pattern ->
                        (isControl(wanted) || !isControl(pattern))
                                && pattern.overlaps(wanted.composed()));
    }

    private static boolean isControl(TopicPattern pattern) {
        return pattern.value().startsWith(TopicName.CONTROL_PREFIX);
    }

    private Optional<String> firstDenying(Predicate<TopicPattern> test) {
        return terms.denying.stream()
                .filter(rule -> rule.patterns().stream().anyMatch(test))
                .map(PermissionRule::name)
                .findFirst();
    }
}
