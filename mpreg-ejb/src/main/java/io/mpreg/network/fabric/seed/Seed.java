package io.mpreg.network.fabric.seed;

import io.mpreg.client.link.Address;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * An address to dial.
 *
 * @param url the URL of a fabric endpoint
 * @param address one of the host's addresses, if the name stands for several nodes
 */
public record Seed(URI url, Optional<InetAddress> address) {
    private static final int MAX_PORT = 65_535;

    public static Seed of(URI url) {
        return new Seed(url, Optional.empty());
    }

    /**
     * Returns the URL of a fabric endpoint, given as {@code host:port}, or as the URL of the
     * server, of the application or of either WebSocket.
     *
     * @throws IllegalArgumentException for any other text
     */
    public static URI parse(String text) {
        String given = Address.bracketed(text.strip());
        URI url = URI.create(given.contains("://") ? given : "ws://" + given);
        String scheme =
                switch (String.valueOf(url.getScheme()).toLowerCase(Locale.ROOT)) {
                    case "ws", "http" -> "ws";
                    case "wss", "https" -> "wss";
                    default -> throw new IllegalArgumentException(text);
                };
        Address host = Address.of(url).orElseThrow(() -> new IllegalArgumentException(text));
        if (host.port() == 0
                || host.port() > MAX_PORT
                || (host.port() < 0 && !given.contains("://"))
                || url.getRawUserInfo() != null
                || url.getRawQuery() != null
                || given.contains(",")) {
            throw new IllegalArgumentException(text);
        }
        String path = url.getRawPath().replaceFirst("/+$", "");
        String root = path.isEmpty() ? "/mpreg" : path.replaceFirst("/(ws|fabric)$", "");
        return URI.create(
                scheme + "://" + host.toString().toLowerCase(Locale.ROOT) + root + "/fabric");
    }

    /** Returns the addresses to try, in order. May wait for the resolver. */
    public List<InetAddress> resolve() throws UnknownHostException {
        return address.isPresent()
                ? List.of(address.get())
                : List.of(InetAddress.getAllByName(Address.of(url).orElseThrow().host()));
    }

    @Override
    public String toString() {
        return url + address.map(one -> " at " + one.getHostAddress()).orElse("");
    }
}
