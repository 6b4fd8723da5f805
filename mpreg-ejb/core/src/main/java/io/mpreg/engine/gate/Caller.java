package io.mpreg.engine.gate;

import io.mpreg.api.edition.Edition;
import io.mpreg.api.edition.EditionOption;
import io.mpreg.engine.traffic.TrafficSource;
import io.mpreg.wire.form.Form;
import io.mpreg.wire.name.ArchiveName;
import java.text.Normalizer;
import java.util.Collections;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * The identity behind a request.
 *
 * @param application the application or connection, for the monitor
 * @param principal the authenticated user's name; empty if anonymous
 * @param roles that user's roles
 * @param origin the source of the request
 * @param baseName the name that an application in this process shares with its other versions;
 *     empty if it takes nothing over from them
 */
public record Caller(
        String application,
        String principal,
        Set<String> roles,
        Origin origin,
        Optional<String> baseName) {
    static final String APPLICATION = "app ";

    /** The source of a request. */
    public enum Origin {
        /** The node itself. */
        NODE,
        /** An application in the same process. */
        LOCAL,
        /** A client over a connection. */
        REMOTE
    }

    /** The node itself. */
    public static final Caller NODE = new Caller("mpreg", "", Set.of(), Origin.NODE);

    /**
     * The JSON form in stored requests and transactions. A question between members derives the
     * same one, so the names of the components must not change.
     */
    public static final Form<Caller> FORM = Form.of(Caller.class);

    public Caller {
        Objects.requireNonNull(application, "application");
        Objects.requireNonNull(principal, "principal");
        roles = Set.copyOf(roles);
        Objects.requireNonNull(origin, "origin");
    }

    public Caller(String application, String principal, Set<String> roles, Origin origin) {
        this(application, principal, roles, origin, Optional.empty());
    }

    /** Returns this application with the identity that its edition gives it. */
    public Caller inEdition(Edition edition) {
        return edition.has(EditionOption.VERSIONLESS_NAME)
                ? new Caller(
                        application,
                        principal,
                        roles,
                        origin,
                        Optional.of(ArchiveName.withoutVersion(application)))
                : this;
    }

    /**
     * Returns whether the caller is the application in this process with a name, or succeeds it.
     */
    public boolean isApplication(String name) {
        return origin == Origin.LOCAL
                && (name.equals(application)
                        || (baseName.isPresent()
                                && baseName.get().equals(ArchiveName.withoutVersion(name))));
    }

    /** Returns whether the caller is a client over a connection that has no user. */
    public boolean isAnonymous() {
        return origin == Origin.REMOTE && principal.isEmpty();
    }

    /** Returns whether the user has a role. A user with none of the node's roles is a client. */
    public boolean hasRole(String role) {
        return roles.contains(role)
                || (role.equals(RoleNames.CLIENT)
                        && !principal.isEmpty()
                        && Collections.disjoint(roles, RoleNames.ALL));
    }

    /** Returns the stored name of the owner of what the caller makes; empty if it is anonymous. */
    public String owner() {
        if (!principal.isEmpty()) {
            return "user " + principal;
        }
        return origin == Origin.REMOTE ? "" : APPLICATION + baseName.orElse(application);
    }

    /** Returns whether a stored owner is the caller, or a version that it succeeds. */
    public boolean isOwner(String stored) {
        return stored.equals(owner())
                || (baseName.isPresent() && baseOwner(stored).equals(owner()));
    }

    /** Returns a stored owner without the version of its application. */
    public static String baseOwner(String stored) {
        return stored.startsWith(APPLICATION)
                ? APPLICATION + ArchiveName.withoutVersion(stored.substring(APPLICATION.length()))
                : stored;
    }

    /**
     * Returns the form that all spellings of a user's name have in common. Registries such as LDAP
     * may ignore case, blanks and the encoding of letters, and report the name as it was typed.
     */
    public static String folded(String user) {
        if (user.chars().allMatch(c -> c > ' ' && c < 0x7f)) {
            return user.toLowerCase(Locale.ROOT);
        }
        StringBuilder folded = new StringBuilder();
        Normalizer.normalize(user, Normalizer.Form.NFKC)
                .strip()
                .replaceAll("\\s+", " ")
                .codePoints()
                .forEach(
                        c ->
                                folded.appendCodePoint(
                                        Character.toLowerCase(Character.toUpperCase(c))));
        return folded.toString().replace("ß", "ss");
    }

    /** Returns the caller as the lists of traffic name it. */
    public TrafficSource source() {
        return origin == Origin.REMOTE
                ? TrafficSource.remote(application, principal)
                : TrafficSource.local(application, principal);
    }

    /** Returns the caller as errors name it. */
    String label() {
        if (!principal.isEmpty()) {
            return "user '" + principal + "'";
        }
        return origin == Origin.REMOTE
                ? "an anonymous client"
                : "application '" + application + "'";
    }

    /** An application in the same process. */
    public static Caller local(String application) {
        return new Caller(application, "", Set.of(), Origin.LOCAL);
    }

    /**
     * Returns the address in the {@link #application} of a connection, with its transport unless
     * that is a WebSocket; empty for other callers.
     */
    public static Optional<String> addressIn(String application) {
        if (application.startsWith("ws ")) {
            return Optional.of(application.substring("ws ".length()));
        }
        return Optional.of(application)
                .filter(name -> name.startsWith("tcp ") || name.startsWith("tls "));
    }
}
