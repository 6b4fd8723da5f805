package io.mpreg.api.cdi.outbox;

import io.mpreg.api.cdi.outbox.v050.ParkingRule;
import io.mpreg.api.edition.Edition;
import java.util.function.LongSupplier;

/**
 * The parts that a relay uses for the rows of all writers.
 *
 * @param millis a monotonic clock
 */
record RelayParts(
        Database database,
        OutboxTable table,
        SharedReceivers receivers,
        ParkingRule parking,
        LongSupplier millis,
        Edition edition) {}
