package io.mpreg.engine.federation.link;

import io.mpreg.api.Ulid;
import io.mpreg.engine.federation.protocol.Envelope;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The last shared bodies of one direction of a connection. Both ends keep the same ones, so a body
 * for several targets crosses once.
 */
final class RecentBodies {

    private static final int MAX_BYTES = 4 << 20;
    private static final int ENTRY_BYTES = 512;

    private final Map<Ulid, byte[]> bodies = new LinkedHashMap<>();
    private long bytes;

    byte @Nullable [] find(Ulid id) {
        return bodies.get(id);
    }

    void add(Envelope envelope) {
        byte[] replaced = bodies.put(envelope.message().id(), envelope.body());
        bytes += envelope.body().length + (replaced == null ? ENTRY_BYTES : -replaced.length);
        Iterator<byte[]> oldest = bodies.values().iterator();
        while (bytes > MAX_BYTES && bodies.size() > 1) {
            bytes -= oldest.next().length + ENTRY_BYTES;
            oldest.remove();
        }
    }
}
