package io.mpreg.config;

import io.mpreg.api.cdi.config.DevProfile;
import io.mpreg.api.config.Configuration;
import java.util.Map;

/** The node's defaults in the {@link DevProfile}. */
public final class DevDefaults {

    private static final String PATIENT = DevProfile.PATIENCE.toHours() + "h";

    private static final Map<String, String> KEYS =
            Map.of(
                    "mpreg.rpc.command-timeout",
                    PATIENT,
                    "mpreg.rpc.request-timeout",
                    PATIENT,
                    "mpreg.rpc.event-timeout",
                    PATIENT,
                    "mpreg.queue.ack-timeout",
                    PATIENT,
                    "mpreg.queue.long-backoff",
                    "5s",
                    "mpreg.cache.load-timeout",
                    PATIENT,
                    "mpreg.pubsub.log-unmatched",
                    "true",
                    "mpreg.monitor.alert.queue-age",
                    "5s");

    private DevDefaults() {}

    /** Returns a configuration with these defaults if the profile is active. */
    public static Configuration below(Configuration given) {
        return DevProfile.isActive(given) ? given.withDefaults("profile dev", KEYS) : given;
    }
}
