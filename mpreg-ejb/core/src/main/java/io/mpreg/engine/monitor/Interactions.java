package io.mpreg.engine.monitor;

import io.mpreg.api.MpregSystem;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.BiConsumer;

/**
 * One meter for each pair of systems that have interacted.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class Interactions {

    private static final MpregSystem[] SYSTEMS = MpregSystem.values();

    private final AtomicReferenceArray<Meter> meters =
            new AtomicReferenceArray<>(SYSTEMS.length * SYSTEMS.length);

    void count(MpregSystem from, MpregSystem to, boolean success, long nanos) {
        meter(from, to).count(success, nanos);
    }

    Meter meter(MpregSystem from, MpregSystem to) {
        int index = from.ordinal() * SYSTEMS.length + to.ordinal();
        Meter meter = meters.get(index);
        if (meter == null) {
            meters.compareAndSet(index, null, new Meter());
            meter = meters.get(index);
        }
        return meter;
    }

    void rotate(Duration interval) {
        forEach((pair, meter) -> meter.rotate(interval));
    }

    /** Gives every pair, as {@code rpc.queue}, and its meter to the sink. */
    void forEach(BiConsumer<String, Meter> sink) {
        for (int i = 0; i < meters.length(); i++) {
            Meter meter = meters.get(i);
            if (meter != null) {
                String from = SYSTEMS[i / SYSTEMS.length].label();
                sink.accept(from + "." + SYSTEMS[i % SYSTEMS.length].label(), meter);
            }
        }
    }

    /** Returns the figures of each pair, for a window of the given length. */
    List<PairReading> read(double seconds) {
        List<PairReading> all = new ArrayList<>();
        for (int i = 0; i < meters.length(); i++) {
            Meter meter = meters.get(i);
            if (meter != null) {
                MeterSnapshot figures = meter.read();
                Map<Long, Long> latencies = new HashMap<>();
                meter.window()
                        .recordedValues()
                        .forEach(
                                step ->
                                        latencies.put(
                                                step.getValueIteratedTo(),
                                                step.getCountAtValueIteratedTo()));
                double rate = figures.recent() / seconds;
                all.add(
                        new PairReading(
                                SYSTEMS[i / SYSTEMS.length],
                                SYSTEMS[i % SYSTEMS.length],
                                figures.operations(),
                                rate,
                                rate * figures.errorRate(),
                                latencies));
            }
        }
        return all;
    }
}
