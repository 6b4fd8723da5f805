package io.mpreg.engine.cluster.catalog;

import io.mpreg.engine.cluster.link.MemberLinks;
import io.mpreg.engine.cluster.spi.Catalog;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.memory.MemoryAccount;
import io.mpreg.engine.time.Clock;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.text.LogText;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * This node's copies of the other members' entries. A copy takes a delta only if it follows its
 * version; after a gap it fetches a snapshot from the owner.
 *
 * <p><b>Threads.</b> Thread-safe. Watchers run under its lock.
 */
final class CatalogReplicas {
    private static final Logger LOG = System.getLogger(CatalogReplicas.class.getName());

    /** The heap of an entry besides its key and value. */
    private static final int ENTRY_BYTES = 104;

    private final MemberLinks links;
    private final Clock clock;
    private final long fetchPauseNanos;
    private final MemoryAccount memory;
    private final Map<Member, State> replicas = new ConcurrentHashMap<>();
    private final Map<String, List<Catalog.Watcher>> watchers = new HashMap<>();

    private static final class State {
        final CatalogEntries entries = new CatalogEntries();
        volatile long version;
        boolean fetching;
        long fetchedAt;
        boolean owesConfirmation;
    }

    CatalogReplicas(MemberLinks links, Clock clock, Duration fetchPause, MemoryAccount memory) {
        this.links = links;
        this.clock = clock;
        this.fetchPauseNanos = fetchPause.toNanos();
        this.memory = memory;
    }

    void add(Member owner) {
        replicas.put(owner, new State());
    }

    synchronized void drop(Member owner) {
        State state = replicas.remove(owner);
        if (state != null) {
            replace(owner, state, new CatalogEntries());
        }
    }

    /** Returns the version of a copy, without waiting for watchers; 0 if there is none. */
    long version(Member owner) {
        State state = replicas.get(owner);
        return state == null ? 0 : state.version;
    }

    synchronized Map<String, byte[]> entries(Member owner, String kind) {
        State state = replicas.get(owner);
        return new LinkedHashMap<>(state == null ? Map.of() : state.entries.of(kind));
    }

    synchronized void watch(String kind, Catalog.Watcher watcher) {
        watchers.computeIfAbsent(kind, unused -> new ArrayList<>()).add(watcher);
        replicas.forEach(
                (owner, state) ->
                        state.entries
                                .of(kind)
                                .forEach((key, value) -> watcher.changed(owner, key, value)));
    }

    synchronized void delta(Member owner, BinaryReader in) {
        State state = state(owner);
        long version = in.number();
        if (version == state.version + 1) {
            apply(owner, state, CatalogEntries.read(in), CatalogEntries.read(in));
            state.version = version;
        }
        announced(owner, version);
    }

    synchronized void snapshot(Member owner, BinaryReader in) {
        State state = state(owner);
        long version = in.number();
        state.fetching = false;
        if (version > state.version) {
            replace(owner, state, CatalogEntries.read(in));
            state.version = version;
        }
        announced(owner, version);
    }

    /** Confirms a version to its owner, now or after the repair. */
    synchronized void confirm(Member owner, long version) {
        state(owner).owesConfirmation = true;
        announced(owner, version);
    }

    /** Handles the owner's own word on its version, which no delta in flight can follow. */
    synchronized void announced(Member owner, long version) {
        State state = state(owner);
        if (version <= state.version) {
            if (state.owesConfirmation) {
                state.owesConfirmation = false;
                CatalogFrame.CONFIRMED.send(links, owner, state.version);
            }
        } else if (!state.fetching || clock.nanos() - state.fetchedAt >= fetchPauseNanos) {
            state.fetching = true;
            state.fetchedAt = clock.nanos();
            CatalogFrame.FETCH.send(links, owner, state.version);
        }
    }

    /* A copy exists as long as the owner's link. */
    private State state(Member owner) {
        return Objects.requireNonNull(replicas.get(owner));
    }

    private void replace(Member owner, State state, CatalogEntries all) {
        CatalogEntries gone = new CatalogEntries();
        state.entries.forEach(
                (kind, key, value) -> {
                    if (all.get(kind, key) == null) {
                        gone.put(kind, key, value);
                    }
                });
        apply(owner, state, all, gone);
    }

    /* Puts come first, so that an interest replaced by a wider one leaves no gap. */
    private void apply(Member owner, State state, CatalogEntries puts, CatalogEntries removals) {
        puts.forEach(
                (kind, key, value) ->
                        changed(owner, kind, key, state.entries.put(kind, key, value), value));
        removals.forEach(
                (kind, key, value) ->
                        changed(owner, kind, key, state.entries.remove(kind, key), null));
    }

    private void changed(
            Member owner,
            String kind,
            String key,
            byte @Nullable [] before,
            byte @Nullable [] now) {
        if (Arrays.equals(before, now)) {
            return;
        }
        memory.add(weight(key, now));
        memory.release(weight(key, before));
        for (Catalog.Watcher watcher : watchers.getOrDefault(kind, List.of())) {
            try {
                watcher.changed(owner, key, now);
            } catch (RuntimeException e) {
                LOG.log(
                        Level.WARNING,
                        "MPREG-4001: the "
                                + kind
                                + " '"
                                + LogText.of(key)
                                + "' of node '"
                                + LogText.of(owner.node())
                                + "' cannot be used here",
                        LogText.of(e));
            }
        }
    }

    private static int weight(String key, byte @Nullable [] value) {
        return value == null ? 0 : ENTRY_BYTES + key.length() + value.length;
    }
}
