package io.mpreg.network.tcp;

import io.mpreg.client.link.Address;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The address on which the TCP transport listens.
 *
 * @param scheme {@code tcp}, {@code tls}, or empty if none was given
 * @param host a name or an IP address, IPv6 in brackets
 * @param port 0 for any free port
 */
public record ListenAddress(String scheme, String host, int port) {

    private static final int MAX_PORT = 65_535;
    private static final Pattern FORM =
            Pattern.compile(
                    "(?:(tcp|tls)://)?(?:((\\*)|[\\w.-]*|\\[[\\w:.%]+])\\s*:\\s*)?(\\d{1,5})/?");

    /**
     * Parses an address. A port without a host is on the loopback address.
     *
     * @throws IllegalArgumentException if the text is no address
     */
    public static ListenAddress parse(String text) {
        Matcher parts = FORM.matcher(Address.bracketed(text.strip().toLowerCase(Locale.ROOT)));
        if (!parts.matches()) {
            throw new IllegalArgumentException(text);
        }
        boolean everywhere = parts.group(3) != null;
        String host = everywhere ? "0.0.0.0" : Objects.requireNonNullElse(parts.group(2), "");
        int port = Integer.parseInt(parts.group(4));
        // A lone 0 could mean "off" as well as "any port".
        if (port > MAX_PORT || (port == 0 && host.isEmpty())) {
            throw new IllegalArgumentException(text);
        }
        return new ListenAddress(
                Objects.requireNonNullElse(parts.group(1), ""),
                host.isEmpty() ? "127.0.0.1" : host,
                port);
    }

    @Override
    public String toString() {
        return host + ":" + port;
    }
}
