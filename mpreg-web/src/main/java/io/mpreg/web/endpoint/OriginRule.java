package io.mpreg.web.endpoint;

import io.mpreg.jmx.ExposureCheck;
import io.mpreg.network.SocketSettings;
import jakarta.servlet.http.HttpServletRequest;
import java.net.URI;
import java.util.Locale;

/**
 * The origin check. Browsers may connect from the server's own origin or an allowed one. Other
 * clients need no origin, but must be authenticated if the node is secured.
 */
final class OriginRule {

    private static final String ANY = "*";

    private OriginRule() {}

    static boolean allows(SocketSettings settings, Handshake.Notes notes) {
        if (notes.origin().isEmpty()) {
            return !settings.secured() || !notes.user().isAnonymous();
        }
        String origin = notes.origin().toLowerCase(Locale.ROOT);
        if (allowsAll(settings) || isListed(settings, origin)) {
            return true;
        }
        return !hasForeignName(settings, notes)
                && isOwn(origin, notes.host().toLowerCase(Locale.ROOT));
    }

    static boolean hasForeignName(SocketSettings settings, Handshake.Notes notes) {
        String host = notes.host().toLowerCase(Locale.ROOT);
        // DNS rebinding: any site can make its own name resolve to the loopback address.
        return !settings.secured()
                && notes.loopback()
                && !ExposureCheck.isLoopback(host.replaceFirst(":\\d+$", ""));
    }

    static boolean allowsAll(SocketSettings settings) {
        return settings.origins().contains(ANY);
    }

    static boolean isListed(SocketSettings settings, String origin) {
        return settings.origins().stream()
                .anyMatch(allowed -> normal(allowed).equalsIgnoreCase(origin));
    }

    /**
     * Returns whether a request came to the loopback address without a proxy. Pages cannot add a
     * proxy's headers to a handshake.
     */
    static boolean isDirectLoopback(HttpServletRequest request) {
        return request.getHeader("Forwarded") == null
                && request.getHeader("X-Forwarded-For") == null
                && ExposureCheck.isLoopback(request.getLocalAddr());
    }

    static String refusal(Handshake.Notes notes) {
        return "origin '" + notes.origin() + "' may not connect; see mpreg.transport.origins";
    }

    private static String normal(String origin) {
        String lower = origin.toLowerCase(Locale.ROOT);
        return lower.endsWith("/") ? lower.substring(0, lower.length() - 1) : lower;
    }

    /*
     * Compares host and port only, because a proxy may terminate TLS.
     */
    static boolean isOwn(String origin, String host) {
        try {
            URI uri = URI.create(origin);
            String authority = uri.getRawAuthority();
            if (authority == null || host.isEmpty()) {
                return false;
            }
            int standard = defaultPort(uri.getScheme());
            return withPort(authority, standard).equals(withPort(host, standard));
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    static int defaultPort(String scheme) {
        return "https".equals(scheme) ? 443 : 80;
    }

    private static String withPort(String authority, int standard) {
        int colon = authority.lastIndexOf(':');
        boolean hasPort = colon >= 0 && colon > authority.lastIndexOf(']');
        return hasPort ? authority : authority + ":" + standard;
    }
}
