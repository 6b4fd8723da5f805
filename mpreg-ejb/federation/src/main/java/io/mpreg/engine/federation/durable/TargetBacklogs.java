package io.mpreg.engine.federation.durable;

import io.mpreg.engine.federation.core.FederationHost;
import io.mpreg.engine.federation.protocol.Envelope;
import io.mpreg.engine.federation.protocol.FederationCodec;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The numbers of this cluster's messages that its targets hold, as their acknowledgements report
 * them. A report expires, because a target that is avoided acknowledges nothing more.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
final class TargetBacklogs {

    private static final int HEARTBEATS = 5;

    private record Report(long count, long at) {}

    private final FederationHost host;
    private final Map<String, Report> reports = new ConcurrentHashMap<>();

    TargetBacklogs(FederationHost host) {
        this.host = host;
    }

    /** Returns the body of an acknowledgement. */
    static byte[] report(long held) {
        return held == 0 ? FederationCodec.EMPTY : BinaryWriter.record(out -> out.number(held));
    }

    void note(Envelope ack) {
        if (ack.body().length == 0) {
            reports.remove(ack.source());
        } else {
            reports.put(
                    ack.source(),
                    new Report(BinaryReader.record(ack.body()).number(), host.clock.nanos()));
        }
    }

    long count(String target) {
        Report last = reports.get(target);
        return last == null
                        || host.elapsed(last.at, host.settings.heartbeat().multipliedBy(HEARTBEATS))
                ? 0
                : last.count;
    }
}
