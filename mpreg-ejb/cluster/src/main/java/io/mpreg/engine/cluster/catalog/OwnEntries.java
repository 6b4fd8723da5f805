package io.mpreg.engine.cluster.catalog;

import io.mpreg.engine.cluster.link.MemberLinks;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.time.Timers;
import io.mpreg.wire.bin.BinaryWriter;
import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * The entries of this member. Changes are gathered briefly and go to all members as one delta,
 * which raises the version by one.
 *
 * <p><b>Threads.</b> Thread-safe. Frames are sent under its lock, so they leave in the order of
 * their versions.
 */
final class OwnEntries {
    private static final Duration GATHER = Duration.ofMillis(5);
    private static final byte[] NO_VALUE = {};

    private final MemberLinks links;
    private final Timers timers;
    private final Supplier<List<Member>> others;

    /** The entries of {@link #version}, without the gathered changes. */
    private final CatalogEntries published = new CatalogEntries();

    private final CatalogEntries puts = new CatalogEntries();
    private final CatalogEntries removals = new CatalogEntries();
    private long version;
    private boolean scheduled;

    OwnEntries(MemberLinks links, Timers timers, Supplier<List<Member>> others) {
        this.links = links;
        this.timers = timers;
        this.others = others;
    }

    synchronized void put(String kind, String key, byte[] value) {
        removals.remove(kind, key);
        if (Arrays.equals(published.get(kind, key), value)) {
            puts.remove(kind, key);
        } else {
            puts.put(kind, key, value);
            schedule();
        }
    }

    synchronized void remove(String kind, String key) {
        puts.remove(kind, key);
        if (published.get(kind, key) != null) {
            removals.put(kind, key, NO_VALUE);
            schedule();
        }
    }

    synchronized Map<String, byte[]> entries(String kind) {
        flush();
        return new LinkedHashMap<>(published.of(kind));
    }

    synchronized long version() {
        return version;
    }

    private void schedule() {
        if (!scheduled) {
            scheduled = true;
            timers.schedule(GATHER, this::gathered);
        }
    }

    private synchronized void gathered() {
        scheduled = false;
        flush();
    }

    /** Sends the gathered changes and returns the version that includes them. */
    synchronized long flush() {
        if (puts.isEmpty() && removals.isEmpty()) {
            return version;
        }
        long next = ++version;
        byte[] delta = BinaryWriter.record(out -> removals.write(puts.write(out.number(next))));
        puts.forEach(published::put);
        removals.forEach((kind, key, value) -> published.remove(kind, key));
        puts.clear();
        removals.clear();
        others.get().forEach(member -> CatalogFrame.DELTA.send(links, member, delta));
        return next;
    }

    synchronized void sendSnapshot(Member to) {
        CatalogFrame.SNAPSHOT.send(
                links, to, BinaryWriter.record(out -> published.write(out.number(version))));
    }

    synchronized void sendVersion(CatalogFrame frame, Member to) {
        frame.send(links, to, version);
    }
}
