package io.mpreg.client;

import java.net.URI;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The {@code user:password@} of a URL. It is taken out at once, because URLs appear in logs and
 * errors.
 */
final class UrlCredentials {
    private static final Pattern USER_INFO = Pattern.compile("^([^/?#]*//)[^/?#]*@");

    private UrlCredentials() {}

    /** Returns the credentials of the first URL that has some. */
    static Optional<Credentials> of(List<URI> urls) {
        for (URI url : urls) {
            String authority = Objects.requireNonNullElse(url.getAuthority(), "");
            int colon = authority.indexOf(':');
            int at = authority.lastIndexOf('@');
            if (colon >= 0 && colon < at) {
                return Optional.of(
                        Credentials.basic(
                                authority.substring(0, colon),
                                () -> authority.substring(colon + 1, at)));
            }
        }
        return Optional.empty();
    }

    static String removedFrom(String url) {
        return USER_INFO.matcher(url).replaceFirst("$1");
    }

    /** Hides everything that could be a password in a text that is no valid URL. */
    static String masked(String text) {
        return text.replaceFirst("(?s)^(\\w+://)?.*@", "$1***@");
    }
}
