package io.mpreg.web.security;

import io.mpreg.wire.json.Json;
import io.mpreg.wire.json.JsonException;
import java.security.Principal;
import java.time.Instant;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the claim {@code exp} of a request's JSON Web Token. The container verifies the token; the
 * value read here can only shorten access.
 */
final class TokenExpiry {
    /** The expiry of a token without a readable {@code exp}. */
    static final Instant MISSING = Instant.EPOCH;

    private static final Pattern BEARER =
            Pattern.compile("(?i:Bearer)\\s*(?:e[wy][^.]*)\\.([^.]*)\\.[^.]*");
    private static final String TOKEN_TYPE = "org.eclipse.microprofile.jwt.JsonWebToken";
    private static final long LATEST = 253_402_300_799L;

    private TokenExpiry() {}

    /**
     * Returns the earliest expiry in the Authorization headers; empty if they have no signed JWT.
     */
    static Optional<Instant> of(List<String> authorizations) {
        return authorizations.stream()
                .map(BEARER::matcher)
                .filter(Matcher::matches)
                .map(token -> claim(token.group(1)))
                .min(Comparator.naturalOrder());
    }

    /**
     * Returns the expiry of a MicroProfile JWT principal, whose token may be encrypted or a cookie.
     */
    static Optional<Instant> of(Principal principal) {
        try {
            Class<?> type = Class.forName(TOKEN_TYPE);
            return type.isInstance(principal)
                    ? Optional.of(
                            instant((Number) type.getMethod("getExpirationTime").invoke(principal)))
                    : Optional.empty();
        } catch (ClassNotFoundException noTokens) {
            return Optional.empty();
        } catch (ReflectiveOperationException unreadable) {
            return Optional.of(MISSING);
        }
    }

    private static Instant claim(String encoded) {
        try {
            return Json.parse(Base64.getUrlDecoder().decode(encoded)) instanceof Map<?, ?> claims
                            && claims.get("exp") instanceof Number seconds
                    ? instant(seconds)
                    : MISSING;
        } catch (IllegalArgumentException | JsonException unreadable) {
            return MISSING;
        }
    }

    private static Instant instant(Number seconds) {
        return Instant.ofEpochSecond(Math.max(1, Math.min(LATEST, seconds.longValue())));
    }
}
