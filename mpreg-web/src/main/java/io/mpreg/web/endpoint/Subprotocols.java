package io.mpreg.web.endpoint;

import io.mpreg.network.SocketSettings;
import io.mpreg.web.socket.ChannelOptions;
import java.util.List;

/** The protocols that the endpoint speaks. */
final class Subprotocols {

    static final String JSON = "mpreg.v1.json";

    static final String BINARY = "mpreg.v1.bin";

    private static final List<String> KNOWN = List.of(JSON, BINARY);

    private Subprotocols() {}

    static boolean isKnown(String subprotocol) {
        return KNOWN.contains(subprotocol);
    }

    /** Returns the first requested subprotocol that is supported, or an empty string. */
    static String chosen(List<String> requested) {
        for (String names : requested) {
            for (String name : names.split(",")) {
                if (isKnown(name.strip())) {
                    return name.strip();
                }
            }
        }
        return "";
    }

    /** Returns the close reason for a client without a supported subprotocol. */
    static String refusal() {
        return "the subprotocol must be one of " + String.join(", ", KNOWN);
    }

    static ChannelOptions options(String subprotocol, SocketSettings settings) {
        return new ChannelOptions(
                subprotocol,
                subprotocol.equals(BINARY),
                settings.maxFrame(),
                settings.sendTimeout());
    }
}
