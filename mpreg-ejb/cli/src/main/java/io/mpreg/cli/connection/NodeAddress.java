package io.mpreg.cli.connection;

import io.mpreg.cli.terminal.CommandFailure;
import io.mpreg.client.link.Address;
import io.mpreg.wire.tcp.TcpRedirect;
import java.net.InetAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.UnknownHostException;
import java.util.Locale;

/**
 * The root of a node's web application, such as {@code http://host:9080/mpreg}.
 *
 * @param query the request for the TCP transport, or nothing
 */
record NodeAddress(String root, String query) {
    /** Parses a host and port, or any URL of the node: its console, REST interface or WebSocket. */
    static NodeAddress parse(String text) {
        try {
            URI url = new URI(Address.bracketed(text.contains("://") ? text : "http://" + text));
            String scheme =
                    String.valueOf(url.getScheme())
                            .toLowerCase(Locale.ROOT)
                            .replaceFirst("^ws", "http");
            if (String.valueOf(url.getRawAuthority()).contains("@")) {
                throw CommandFailure.wrongUse("the URL must not hold credentials; use --user");
            }
            if (scheme.matches("tcp|tls")) {
                throw CommandFailure.wrongUse(
                        "the commands need the node's HTTP port; for messages over TCP, give it as 'http://HOST:9080?"
                                + TcpRedirect.QUERY
                                + "'");
            }
            if (Address.of(url).isEmpty() || !scheme.matches("https?")) {
                throw invalid(text);
            }
            String path = url.getRawPath().replaceFirst("(/ws|/api/v1|/index\\.html)?/*$", "");
            return new NodeAddress(
                    scheme + "://" + url.getRawAuthority() + (path.isEmpty() ? "/mpreg" : path),
                    TcpRedirect.isAskedBy(url.getRawQuery()) ? "?" + TcpRedirect.QUERY : "");
        } catch (URISyntaxException e) {
            throw invalid(text);
        }
    }

    private static CommandFailure invalid(String text) {
        return CommandFailure.wrongUse("'" + text + "' is not a URL such as http://localhost:9080");
    }

    String webSocket() {
        return root.replaceFirst("^http", "ws") + "/ws" + query;
    }

    /** Returns the form that a context stores. */
    String url() {
        return root + query;
    }

    /**
     * Returns the root for the JDK's client, which takes no host with an underscore, such as a
     * container's name.
     */
    @SuppressWarnings("AddressSelection") // the client would take the first one too
    String dialled() {
        URI url = URI.create(root);
        if (url.getHost() != null) {
            return root;
        }
        Address address = Address.of(url).orElseThrow();
        if (url.getScheme().equals("https")) {
            throw CommandFailure.wrongUse(
                    "Java cannot use TLS with '"
                            + address.host()
                            + "', because it has an underscore; give the host another name");
        }
        try {
            return new URI(
                            "http",
                            null,
                            InetAddress.getByName(address.host()).getHostAddress(),
                            address.port(),
                            url.getPath(),
                            null,
                            null)
                    .toString();
        } catch (UnknownHostException | URISyntaxException e) {
            throw CommandFailure.unreachable("the host '" + address.host() + "' is unknown");
        }
    }
}
