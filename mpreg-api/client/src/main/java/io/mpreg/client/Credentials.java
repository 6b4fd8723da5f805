package io.mpreg.client;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.function.Supplier;

/**
 * The credentials of a client. They are requested for every connection, so they may expire and
 * change while the client lives.
 *
 * <p><b>Threads.</b> Called by one thread at a time; must not block for long.
 *
 * <p><b>Failure.</b> An {@link io.mpreg.api.MpregException} fails that connection; the client tries
 * again.
 *
 * @since 0.1
 */
@FunctionalInterface
public interface Credentials {

    /** Returns the {@code Authorization} header of the next handshake. */
    String header();

    /** Returns credentials for HTTP Basic authentication. */
    static Credentials basic(String user, Supplier<String> password) {
        return () -> {
            String pair = user + ":" + password.get();
            return "Basic "
                    + Base64.getEncoder().encodeToString(pair.getBytes(StandardCharsets.UTF_8));
        };
    }

    /** Returns credentials that send a bearer token. */
    static Credentials bearer(Supplier<String> token) {
        return () -> "Bearer " + token.get();
    }
}
