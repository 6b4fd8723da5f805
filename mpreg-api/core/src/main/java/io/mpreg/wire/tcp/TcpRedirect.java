package io.mpreg.wire.tcp;

import java.net.ProtocolException;
import java.util.Arrays;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The answer of a WebSocket endpoint to a handshake that asks for TCP. It names no host, so the
 * ticket goes only to the address that has issued it.
 *
 * @param tls whether the port speaks TLS
 * @param port the node's TCP port
 * @param ticket the ticket for the {@link Preface}
 */
public record TcpRedirect(boolean tls, int port, String ticket) {

    /** The query parameter that asks for a redirect. */
    public static final String QUERY = "transport=tcp";

    /** The response header that carries the redirect. */
    public static final String HEADER = "mpreg-tcp";

    private static final int MAX_PORT = 65_535;
    private static final Pattern FORM =
            Pattern.compile("(tcp|tls) (\\d{1,5}) ([\\w-]{1,256})( .*)?");

    /** Returns whether the query of a URL asks for a redirect. */
    public static boolean isAskedBy(@Nullable String query) {
        return query != null && Arrays.stream(query.split("&")).anyMatch(QUERY::equalsIgnoreCase);
    }

    /** Decodes the value of the header. */
    public static TcpRedirect decode(String header) throws ProtocolException {
        Matcher parts = FORM.matcher(header);
        if (!parts.matches() || Integer.parseInt(parts.group(2)) > MAX_PORT) {
            throw new ProtocolException("the header " + HEADER + " is invalid");
        }
        return new TcpRedirect(
                parts.group(1).equals("tls"), Integer.parseInt(parts.group(2)), parts.group(3));
    }

    /** Returns the value of the header. */
    public String encode() {
        return this + " " + ticket;
    }

    public String scheme() {
        return tls ? "tls" : "tcp";
    }

    /** Returns scheme and port, without the ticket. */
    @Override
    public String toString() {
        return scheme() + " " + port;
    }
}
