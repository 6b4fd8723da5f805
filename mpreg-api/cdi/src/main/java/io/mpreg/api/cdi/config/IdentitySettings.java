package io.mpreg.api.cdi.config;

import io.mpreg.api.spi.Identity;
import io.mpreg.wire.text.ListText;
import io.mpreg.wire.text.MalformedTextException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * The user as whom an application in the node's server acts.
 *
 * @param own the configured identity of the application
 * @param actsAsCaller whether a thread that has a caller acts as that caller instead
 */
public record IdentitySettings(Identity own, boolean actsAsCaller) {

    /** The user as whom an application in the node's server acts. It excludes {@code url}. */
    static final String USER = "mpreg.client.identity";

    /** The roles of the user in {@code identity}. */
    static final String ROLES = "mpreg.client.roles";

    /** With {@code caller}, beans act as their caller. That excludes {@code url}. */
    static final String ACT_AS = "mpreg.client.act-as";

    static final List<String> KEYS = List.of(USER, ROLES, ACT_AS);

    private static final String DEFAULT_ACT_AS = "application";

    /** The default: the application has no user. */
    public static final IdentitySettings NONE = new IdentitySettings(Identity.NONE, false);

    static IdentitySettings read(Function<String, Optional<String>> text, Set<String> problems) {
        String user = text.apply(USER).orElse("");
        Set<String> roles = Set.of();
        try {
            ListText.single(user);
        } catch (MalformedTextException e) {
            problems.add(USER + " is '" + user + "': " + e.getMessage());
        }
        try {
            roles = Set.copyOf(ListText.of(text.apply(ROLES).orElse("")).entries());
        } catch (MalformedTextException e) {
            problems.add(ROLES + ": " + e.getMessage());
        }
        if (roles.stream().anyMatch(IdentitySettings::hidesNodeRole)) {
            problems.add(ROLES + " has roles without a comma between them");
        }
        String actAs = text.apply(ACT_AS).orElse(DEFAULT_ACT_AS);
        boolean caller = actAs.equalsIgnoreCase("caller");
        if (!caller && !actAs.equalsIgnoreCase("application")) {
            problems.add(ACT_AS + " is '" + actAs + "', should be application or caller");
        }
        if (user.isEmpty() && !roles.isEmpty()) {
            problems.add(ROLES + " needs " + USER + ", the name of the user who has them");
        }
        if (text.apply(ApplicationSettings.URL).isPresent() && (caller || !user.isEmpty())) {
            problems.add(
                    (caller ? ACT_AS : USER)
                            + " and "
                            + ApplicationSettings.URL
                            + " exclude each other: a connection acts as the user of its credentials");
        }
        return new IdentitySettings(new Identity(user, roles), caller);
    }

    /* A user without a role of the node is a client, and so may do more than a viewer. */
    private static boolean hidesNodeRole(String role) {
        List<String> words = ListText.fields(role);
        return words.size() > 1 && words.stream().anyMatch(word -> word.startsWith("mpreg-"));
    }
}
