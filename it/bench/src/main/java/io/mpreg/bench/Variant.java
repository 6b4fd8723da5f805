package io.mpreg.bench;

import io.mpreg.bench.server.NodeSpec;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * A way to use MPREG that is measured beside the others. Its metrics have its name as a prefix,
 * except for the first.
 */
public enum Variant {
    WEBSOCKET,
    TCP,
    UNCONFIRMED,
    TCP_UNCONFIRMED;

    /** Returns the offered variants that the setting {@code ways} names; all of them without it. */
    public static List<Variant> chosen(Options options, List<Variant> offered) {
        String names = options.settings().get("ways");
        return names == null
                ? offered
                : Options.items(names).stream()
                        .map(name -> named(name, offered))
                        .distinct()
                        .toList();
    }

    private static Variant named(String name, List<Variant> offered) {
        return offered.stream()
                .filter(way -> way.toString().equalsIgnoreCase(name.replace('_', '-')))
                .findAny()
                .orElseThrow(
                        () ->
                                new UsageException(
                                        "--set ways takes some of "
                                                + offered
                                                + ", not '"
                                                + name
                                                + "'"));
    }

    /** Returns the configuration of a node that serves all variants. */
    public static Map<String, String> configuration(String streams) {
        return Map.of("mpreg.transport.streams", streams, "mpreg.transport.tcp", "127.0.0.1:0");
    }

    public String url(NodeSpec node) {
        return this == TCP || this == TCP_UNCONFIRMED ? node.tcp().orElseThrow() : node.webSocket();
    }

    public boolean isConfirmed() {
        return this == WEBSOCKET || this == TCP;
    }

    public String metric(String base) {
        return this == WEBSOCKET ? base : name().toLowerCase(Locale.ROOT) + "_" + base;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
