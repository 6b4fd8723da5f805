package io.mpreg.api.monitor;

import io.mpreg.api.MpregSystem;
import java.time.Instant;

/**
 * An operation that has begun and not ended.
 *
 * @param trackingId the id of its request, message or cache entry
 * @param correlationId the id of its timeline
 * @param system its system
 * @param type {@code call}, {@code delivery}, {@code load} or {@code transfer}
 * @param name its function, queue, region or destination
 * @param startedAt its start
 * @param node the node that runs it
 * @since 0.2
 */
public record ActiveOperation(
        String trackingId,
        String correlationId,
        MpregSystem system,
        String type,
        String name,
        Instant startedAt,
        String node) {}
