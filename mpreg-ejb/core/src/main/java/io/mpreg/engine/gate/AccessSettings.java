package io.mpreg.engine.gate;

import java.util.List;
import java.util.Set;

/**
 * The configured permissions of a node.
 *
 * @param secured whether connections need a user
 * @param denyByDefault {@code mpreg.security.default}: the decision if no rule matches. {@code
 *     ROLES} lets the role decide, and {@code DENY} refuses all but administrators.
 * @param roles {@code mpreg.security.roles}: your own roles that rules may name. If set,
 *     {@code @RolesAllowed} sees only these.
 * @param rules {@code mpreg.security.rule.<name>}: a rule, such as {@code allow subscribe on
 *     prices.# to role:sales}
 * @param page the profile for public pages
 * @param userSessions {@code mpreg.security.user-sessions}: the limit of sessions per user
 * @param userShare {@code mpreg.security.user-share}: one user's share of the limits of queues,
 *     regions, subscriptions and calls
 * @param exemptAdmins {@code mpreg.security.exempt-admins}: whether administrators on this node are
 *     exempt from stored rules, limits and blocks. See {@code docs/how-to/secure.md#locked-out}.
 */
public record AccessSettings(
        boolean secured,
        boolean denyByDefault,
        List<String> roles,
        List<PermissionRule> rules,
        PublicPage page,
        int userSessions,
        double userShare,
        boolean exemptAdmins) {

    public AccessSettings {
        roles = List.copyOf(roles);
        rules = List.copyOf(rules);
    }

    public static AccessSettings defaults() {
        return new AccessSettings(
                false, false, RoleNames.ALL, List.of(), PublicPage.defaults(), 10_000, 0.8, false);
    }

    /** Returns these settings with other rules, and without the exemption of administrators. */
    public AccessSettings withRules(List<PermissionRule> others) {
        return new AccessSettings(
                secured, denyByDefault, roles, others, page, userSessions, userShare, false);
    }

    /** Returns whether stored rules, limits and blocks spare a caller. */
    public boolean exempts(Caller caller) {
        return exemptAdmins
                && (caller.hasRole(RoleNames.ADMIN) || (!secured && caller.isAnonymous()));
    }

    /** Returns the words of the start line that say who may use the node. */
    public String summary() {
        String count = rules.size() == 1 ? "1 rule" : rules.size() + " rules";
        if (secured) {
            return "it is secured: authenticated users may do what "
                    + (denyByDefault
                            ? "is allowed by " + count
                            : rules.isEmpty()
                                    ? "their roles allow"
                                    : "their roles and " + count + " allow");
        }
        Caller anyone = new Caller("", "", Set.of(), Caller.Origin.REMOTE);
        boolean limited =
                denyByDefault
                        || rules.stream()
                                .anyMatch(rule -> rule.appliesTo(anyone, Subject.Spelling.EXACT));
        return "it is open: anyone who can connect may do "
                + (page.includes(anyone, Subject.Spelling.EXACT)
                        ? "what the profile public-page lists"
                        : limited ? "what is allowed under " + count : "everything")
                + ", without a login (mpreg.transport.secured)";
    }
}
