package io.mpreg.engine.registry.spi;

import io.mpreg.engine.cluster.spi.WithoutMajority;
import java.time.Duration;

/**
 * The settings of the registry.
 *
 * @param patience the time for which a request waits for this node to become current
 */
public record RegistrySettings(WithoutMajority withoutMajority, Duration patience) {}
