package io.mpreg.engine.monitor;

/**
 * An operation under way, as its system reports it.
 *
 * @param trackingId its subject; the {@code toString} is the id
 * @param correlationId its correlation; the {@code toString} is the id
 * @param type {@code call}, {@code delivery}, {@code load} or {@code transfer}
 * @param name its function, queue, region or destination
 * @param startedMillis its start in epoch milliseconds
 * @param owner the owner of a call; otherwise empty
 */
public record Activity(
        Object trackingId,
        Object correlationId,
        String type,
        String name,
        long startedMillis,
        String owner) {}
