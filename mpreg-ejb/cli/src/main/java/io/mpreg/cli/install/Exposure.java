package io.mpreg.cli.install;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * The warning for a node that will take connections from other machines without a login. It goes by
 * the server's files. The node repeats the check on the real listeners when it starts.
 */
final class Exposure {
    private static final String SECURED = "mpreg.transport.secured";
    private static final String TCP = "mpreg.transport.tcp";
    private static final Pattern LOOPBACK =
            Pattern.compile("(?i)(.+\\.)?localhost|127(\\.\\d+){3}|\\[?[0:]+:1(%\\w+)?]?");

    /**
     * An address on which the server listens.
     *
     * @param host the address or name; it may still have a variable that is not set
     * @param setting where the user changes it
     */
    record Binding(String host, String setting) {
        private boolean isKnown() {
            return !host.contains("${");
        }

        private String describe() {
            return (host.matches("\\*|0\\.0\\.0\\.0|\\[?[0:]*:[0:]*]?") ? "all interfaces" : host)
                    + " ("
                    + setting
                    + ")";
        }
    }

    private Exposure() {}

    /**
     * Adds the warning to a plan, unless the node is secured or local.
     *
     * @param keys the values of the node's keys
     */
    static void check(List<Binding> http, Function<String, Optional<String>> keys, Plan plan) {
        if (keys.apply(SECURED).orElse("").strip().matches("(?i)true|yes|y|on|1")) {
            return;
        }
        List<Binding> open = new ArrayList<>(http);
        // A port without a host is on the loopback address.
        keys.apply(TCP)
                .map(String::strip)
                .filter(address -> !address.matches("\\d*"))
                .ifPresent(
                        address -> open.add(new Binding(address.replaceFirst(":\\d+$", ""), TCP)));
        open.removeIf(binding -> LOOPBACK.matcher(binding.host).matches());
        if (!open.isEmpty()) {
            plan.warn(
                    "the node %s be open to the network. The server listens on %s, and whoever reaches it can do everything without a login. Set %s=true (docs/how-to/secure.md), or listen on 127.0.0.1 only"
                            .formatted(
                                    open.stream().anyMatch(Binding::isKnown) ? "will" : "may",
                                    String.join(
                                            " and ",
                                            open.stream()
                                                    .map(Binding::describe)
                                                    .distinct()
                                                    .toList()),
                                    SECURED));
        }
    }
}
