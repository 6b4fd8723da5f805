package io.mpreg.client.link;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Host and port of a URL. {@link URI} does not parse host names with an underscore, which
 * containers may have.
 *
 * @param host a name or an IP address, IPv6 in brackets
 * @param port -1 if none is given
 */
public record Address(String host, int port) {

    private static final Pattern BARE_IPV6 =
            Pattern.compile("(\\w+://|)([\\p{XDigit}.]*:[\\p{XDigit}:.]+)(:\\d{1,5}(?:[/?].*)?)");
    private static final Pattern LOOSE = Pattern.compile("([\\w.~-]+)(?::(\\d{1,5}))?");

    /**
     * Puts brackets around an IPv6 address that has none and is followed by a port, as {@code
     * ${POD_IP}:9080} gives it. Any other text is returned unchanged.
     *
     * @param text a host and a port, or a URL
     */
    public static String bracketed(String text) {
        Matcher parts = BARE_IPV6.matcher(text);
        if (!parts.matches()) {
            return text;
        }
        try {
            String host = new URI(null, "[" + parts.group(2) + "]", null, null).getHost();
            return parts.group(1) + host + parts.group(3);
        } catch (URISyntaxException noAddress) {
            return text;
        }
    }

    /** Returns the address in a URL, or empty if it has none. */
    public static Optional<Address> of(URI url) {
        if (url.getHost() != null) {
            return Optional.of(new Address(url.getHost(), url.getPort()));
        }
        String authority = url.getRawAuthority() == null ? "" : url.getRawAuthority();
        Matcher parts = LOOSE.matcher(authority);
        return parts.matches()
                ? Optional.of(
                        new Address(
                                parts.group(1),
                                parts.group(2) == null ? -1 : Integer.parseInt(parts.group(2))))
                : Optional.empty();
    }

    /** Returns whether a URL demands TLS. */
    static boolean isSecure(URI url) {
        return "wss".equalsIgnoreCase(url.getScheme()) || "tls".equalsIgnoreCase(url.getScheme());
    }

    /** Returns whether a URL names the port of the TCP transport. */
    public static boolean isTcp(URI url) {
        return "tcp".equalsIgnoreCase(url.getScheme()) || "tls".equalsIgnoreCase(url.getScheme());
    }

    /** Returns the port of a URL, or that of its scheme. */
    static int portOf(URI url) {
        int given = of(url).orElseThrow().port();
        int standard = isSecure(url) ? 443 : 80;
        return given < 0 ? standard : given;
    }

    /** Returns the host without brackets, for the resolver. */
    String bare() {
        return host.startsWith("[") ? host.substring(1, host.length() - 1) : host;
    }

    @Override
    public String toString() {
        return port < 0 ? host : host + ":" + port;
    }
}
