package io.mpreg.client;

import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.client.link.Address;
import io.mpreg.wire.tcp.TcpRedirect;
import java.net.URI;
import java.util.regex.Pattern;

/** The rules for the URLs of a remote client. */
final class NodeUrls {

    private static final int MAX_PORT = 65_535;
    private static final Pattern OTHER_TRANSPORT =
            Pattern.compile("(?i)(^|&)transport=(tls|ssl)(&|$)");

    private NodeUrls() {}

    /** Refuses a URL that cannot work, and says why. */
    static void check(URI url, boolean hasCredentials) {
        if (Address.isTcp(url)) {
            checkTcp(url, hasCredentials);
        } else if (!"ws".equalsIgnoreCase(url.getScheme())
                && !"wss".equalsIgnoreCase(url.getScheme())) {
            throw refusal(url, "must begin with ws:// or wss://, or with tcp:// or tls://");
        } else if (Address.of(url).isEmpty()) {
            throw refusal(url, "has no host and port, as ws://HOST:PORT/mpreg/ws");
        } else if (url.getRawQuery() != null && OTHER_TRANSPORT.matcher(url.getRawQuery()).find()) {
            throw refusal(url, "must say " + TcpRedirect.QUERY + "; with wss:// that is encrypted");
        }
    }

    private static void checkTcp(URI url, boolean hasCredentials) {
        int port = Address.of(url).map(Address::port).orElse(-1);
        if (port < 1
                || port > MAX_PORT
                || url.getRawPath().length() > 1
                || url.getRawQuery() != null) {
            throw refusal(url, "must have the form " + url.getScheme() + "://HOST:PORT");
        }
        if (hasCredentials) {
            throw refusal(
                    url,
                    "takes no password or token; log in at the WebSocket's URL, which then leads to TCP: wss://HOST:PORT/mpreg/ws?"
                            + TcpRedirect.QUERY);
        }
    }

    private static MpregException refusal(URI url, String reason) {
        return MpregRequestException.field(
                "urls", "'" + UrlCredentials.masked(url.toString()) + "' " + reason);
    }
}
