package io.mpreg.client.link;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.client.request.ClientFailures;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.UnknownHostException;
import java.net.http.HttpTimeoutException;
import java.nio.channels.UnresolvedAddressException;
import java.util.Locale;
import java.util.Map;
import javax.net.ssl.SSLException;

/** Explains failures to connect, with a hint at the remedy. */
final class ConnectFailures {

    private static final int UNAUTHORIZED = 401;
    private static final int FORBIDDEN = 403;
    private static final int NOT_FOUND = 404;
    private static final int UNAVAILABLE = 503;

    private ConnectFailures() {}

    /** Returns the failure of an attempt to connect. */
    static MpregException because(URI url, Throwable failure) {
        return failure instanceof IllegalArgumentException
                ? MpregException.of(
                        ErrorCode.BAD_CONFIGURATION,
                        url + ": " + failure.getMessage(),
                        Map.of(),
                        failure)
                : ClientFailures.unavailable(url + ": " + reason(url, failure), failure);
    }

    static String reason(URI url, Throwable failure) {
        String address = Address.of(url).map(Address::toString).orElse(url.toString());
        String last = String.valueOf(failure.getMessage());
        boolean refused = false;
        for (Throwable at = failure; at != null; at = at.getCause()) {
            if (at instanceof UnknownHostException || at instanceof UnresolvedAddressException) {
                return "the host of " + address + " is unknown; is the name right?";
            }
            if (at instanceof SocketTimeoutException || at instanceof HttpTimeoutException) {
                return address + " does not answer in time; is a firewall blocking it?";
            }
            if (at instanceof SSLException) {
                return "TLS fails: "
                        + at.getMessage()
                        + "; "
                        + tlsHint(String.valueOf(at.getMessage()));
            }
            if (at instanceof NoRouteToHostException) {
                return "there is no route to " + address;
            }
            refused |= at instanceof ConnectException;
            last = at.getMessage() == null ? last : at.getMessage();
        }
        return refused
                ? "nothing listens at " + address + "; is the node running?"
                : "the server does not answer like an MPREG node: " + last;
    }

    /** Returns the failure of a handshake that the server refused with an HTTP status. */
    static MpregException status(URI url, int status, boolean hasCredentials, String cause) {
        return switch (status) {
            case UNAUTHORIZED -> ClientFailures.notAuthenticated(url, hasCredentials, cause);
            case FORBIDDEN ->
                    MpregException.of(
                            ErrorCode.FORBIDDEN,
                            url
                                    + " denies access to this client (HTTP 403); "
                                    + (cause.isEmpty() ? "its user needs a role" : cause),
                            Map.of("status", status));
            case NOT_FOUND ->
                    unavailable(url, status, "there is no node at this path; it ends in /mpreg/ws");
            case UNAVAILABLE -> unavailable(url, status, "the node is starting or stopping");
            default ->
                    unavailable(
                            url,
                            status,
                            cause.isEmpty() ? "the server does not open a WebSocket" : cause);
        };
    }

    private static MpregException unavailable(URI url, int status, String what) {
        return MpregException.of(
                ErrorCode.UNAVAILABLE,
                url + ": " + what + " (HTTP " + status + ")",
                Map.of("status", status));
    }

    private static String tlsHint(String failure) {
        if (failure.contains("subject alternative") || failure.contains("No name matching")) {
            return "the server's certificate is for another host name";
        }
        if (failure.contains("fatal alert") && failure.contains("certificate")) {
            return "does the server trust the client's certificate?";
        }
        return failure.contains("plaintext")
                        || failure.toLowerCase(Locale.ROOT).contains("unrecognized")
                ? "is this the server's TLS port?"
                : "does the client trust the server?";
    }
}
