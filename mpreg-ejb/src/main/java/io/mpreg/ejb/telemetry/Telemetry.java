package io.mpreg.ejb.telemetry;

import io.mpreg.engine.node.LocalNode;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Optional;
import java.util.function.Function;

/**
 * The node's link to the server's OpenTelemetry. It exists only with {@code
 * otel.sdk.disabled=false}, the switch of MicroProfile Telemetry.
 */
public final class Telemetry {

    private static final Logger LOG = System.getLogger(Telemetry.class.getName());

    private Telemetry() {}

    /** Starts the export if it is enabled, and returns the action that ends it. */
    public static Runnable start(LocalNode node, Function<String, Optional<String>> configuration) {
        if (configuration
                .apply("otel.sdk.disabled")
                .map(String::strip)
                .filter("false"::equalsIgnoreCase)
                .isPresent()) {
            try {
                Runnable stop = TelemetryExport.toServer(node);
                LOG.log(Level.INFO, "spans and metrics go to OpenTelemetry");
                return stop;
            } catch (RuntimeException | LinkageError e) {
                LOG.log(
                        Level.INFO,
                        "otel.sdk.disabled is false, but the server offers no MicroProfile Telemetry, so MPREG exports nothing to it: {0}",
                        e.toString());
            }
        }
        return () -> {};
    }
}
