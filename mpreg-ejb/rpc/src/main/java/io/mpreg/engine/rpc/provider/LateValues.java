package io.mpreg.engine.rpc.provider;

import io.mpreg.api.Payload;
import io.mpreg.engine.rpc.spi.RpcHost;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The values that steps have returned at this node after their tries had timed out or were
 * cancelled. They are kept until their workflows have had time to ask. Beyond the limits a value is
 * dropped, and its step stays in doubt.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class LateValues {

    private static final Duration KEPT = Duration.ofMinutes(10);
    private static final long MAX_BYTES = 16 << 20;
    private static final int ENTRY_BYTES = 512;

    /** A value, and the node of its provider. */
    public record Found(String node, Payload value) {}

    private final Map<String, Found> values = new HashMap<>();
    private long bytes;
    private long dropped;

    /** Returns the key of a step, which no other user or run of its workflow's id shares. */
    public static String key(String principal, String run, String idempotencyKey) {
        return principal + '\n' + run + '\n' + idempotencyKey;
    }

    synchronized void keep(Invocation step, Payload value, RpcHost host) {
        String key =
                step.terms()
                        .map(terms -> key(step.principal(), terms.run(), step.key()))
                        .orElse(null);
        if (key == null || values.containsKey(key)) {
            return;
        }
        long size = (long) ENTRY_BYTES + value.size();
        if (bytes + size > MAX_BYTES) {
            dropped++;
            return;
        }
        values.put(key, new Found(host.node().node(), value));
        bytes += size;
        host.idempotencyMemory().add(size);
        host.platform()
                .timers()
                .schedule(
                        KEPT,
                        () -> {
                            remove(key, size);
                            host.idempotencyMemory().release(size);
                        });
    }

    private synchronized void remove(String key, long size) {
        values.remove(key);
        bytes -= size;
    }

    public synchronized Optional<Found> find(String key) {
        return Optional.ofNullable(values.get(key));
    }

    /** Returns the number of values that have found no room. */
    public synchronized long dropped() {
        return dropped;
    }
}
