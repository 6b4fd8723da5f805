package io.mpreg.engine.journal.spi;

import java.time.Duration;

/**
 * The result of recovery.
 *
 * @param segments segments with records
 * @param records replayed live records
 * @param bytes bytes of valid records, dead ones included
 * @param released records found together with their release
 * @param tornBytes unconfirmed bytes behind the last valid record; 0 after a clean stop
 * @param tornAt file and offset of the torn tail; empty if there was none
 * @param time the duration of recovery
 */
public record RecoveryReport(
        int segments,
        long records,
        long bytes,
        long released,
        long tornBytes,
        String tornAt,
        Duration time) {}
