package io.mpreg.engine.gate;

import java.util.List;
import java.util.Set;

/**
 * The configured permissions of a node.
 *
 * @param secured whether connections need a user
 * @param denyByDefault whether roles other than the admin's grant nothing by themselves
 * @param roles the roles that rules may name
 * @param rules the rules; their order has no meaning
 * @param page the profile for public pages
 * @param userSessions the maximum number of sessions of one user
 * @param userShare the fraction of a node's limit that one user may take
 * @param exemptAdmins whether stored rules, limits and blocks spare administrators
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
