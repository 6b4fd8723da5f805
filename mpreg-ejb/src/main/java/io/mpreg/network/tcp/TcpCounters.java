package io.mpreg.network.tcp;

import io.mpreg.wire.tcp.Purpose;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;

/** The counts of a listener. Safe for use by any number of threads. */
final class TcpCounters {

    final LongAdder accepted = new LongAdder();
    final LongAdder acceptFailures = new LongAdder();
    final LongAdder refused = new LongAdder();
    final LongAdder overLimit = new LongAdder();
    final LongAdder handshakesEvicted = new LongAdder();
    final LongAdder handshakeTimeouts = new LongAdder();
    final LongAdder sendTimeouts = new LongAdder();

    private final AtomicInteger clients = new AtomicInteger();
    private final AtomicInteger members = new AtomicInteger();
    private final AtomicInteger gateways = new AtomicInteger();

    /** Returns the number of admitted connections that are open. */
    AtomicInteger open(Purpose purpose) {
        return switch (purpose) {
            case CLIENT -> clients;
            case MEMBER -> members;
            case GATEWAY -> gateways;
        };
    }

    void register(BiConsumer<String, LongSupplier> gauges) {
        gauges.accept("transport.tcp.clients", clients::get);
        gauges.accept("transport.tcp.members", members::get);
        gauges.accept("transport.tcp.gateways", gateways::get);
        gauges.accept("transport.tcp.accepted", accepted::sum);
        gauges.accept("transport.tcp.acceptFailures", acceptFailures::sum);
        gauges.accept("transport.tcp.refused", refused::sum);
        gauges.accept("transport.tcp.overLimit", overLimit::sum);
        gauges.accept("transport.tcp.handshakesEvicted", handshakesEvicted::sum);
        gauges.accept("transport.tcp.handshakeTimeouts", handshakeTimeouts::sum);
        gauges.accept("transport.tcp.sendTimeouts", sendTimeouts::sum);
    }
}
