package io.mpreg.engine.cache;

import io.mpreg.api.Payload;
import io.mpreg.engine.cache.peer.KeyRef;
import io.mpreg.engine.cache.peer.Traits;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One writing of one key. Compared by identity: another writing of the same key is another entry.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
final class Entry extends Glance {

    /** The region of an entry, as far as a store needs to know it. */
    interface Owner {
        String name();

        /** Returns whether each entry has a replication record, which takes heap too. */
        default boolean isReplicated() {
            return false;
        }
    }

    private static final int OVERHEAD = 300;
    private static final int DEADLINE = 70;

    private final Owner owner;
    private final String key;
    private final long version;
    private final long createdMillis;
    private final Traits traits;
    private boolean refreshing;
    private final int size;
    private final int heap;
    private final @Nullable LiveStructure structure;

    Entry(Owner owner, String key, Payload value, long version, long millis, Traits traits) {
        this(owner, key, value, null, version, millis, traits);
    }

    /** An entry that is a data structure. */
    Entry(
            Owner owner,
            String key,
            LiveStructure structure,
            long version,
            long millis,
            Traits traits) {
        this(owner, key, null, structure, version, millis, traits);
    }

    private Entry(
            Owner owner,
            String key,
            @Nullable Payload value,
            @Nullable LiveStructure structure,
            long version,
            long millis,
            Traits traits) {
        super(value, traits.ends());
        this.structure = structure;
        this.owner = owner;
        this.key = key;
        this.version = version;
        this.createdMillis = millis;
        this.traits = traits;
        // As they are now: a structure goes on to the entry that a change makes of this one.
        this.size = value == null ? structure.bytes() : value.size();
        this.heap = measured(value == null ? structure.heap() : size, value);
    }

    @Override
    Payload written() {
        return Objects.requireNonNull(structure, "structure").payload();
    }

    /** The structure that it is, in the form that operations work on; null if it has none. */
    @Nullable LiveStructure structure() {
        return structure;
    }

    Owner owner() {
        return owner;
    }

    KeyRef id() {
        return new KeyRef(owner.name(), key);
    }

    String key() {
        return key;
    }

    long version() {
        return version;
    }

    long createdMillis() {
        return createdMillis;
    }

    Traits traits() {
        return traits;
    }

    /** What it counts against the limit in bytes. */
    int bytes() {
        return traits.weight() == Traits.BY_SIZE ? size : traits.weight();
    }

    /** Claims to load it anew; false if somebody does already. */
    synchronized boolean beginRefresh() {
        boolean mine = !refreshing;
        refreshing = true;
        return mine;
    }

    /** Lets somebody else try. */
    synchronized void endRefresh() {
        refreshing = false;
    }

    /*
     * An entry with its place in the store takes about 300 bytes besides its key and value, and as
     * much again where other nodes have it too, for each tag and for each input; a deadline 70.
     */
    /** About how many bytes of heap it takes. */
    int heap() {
        return heap;
    }

    private int measured(int content, @Nullable Payload value) {
        int bytes = OVERHEAD + key.length() + content;
        if (value != null && value.value().isPresent()) {
            bytes += value.weight();
        }
        if (owner.isReplicated()) {
            bytes += OVERHEAD;
        }
        if (!traits.isPlain()) {
            bytes += traits.ends() ? DEADLINE : 0;
            for (String tag : traits.tags()) {
                bytes += OVERHEAD + tag.length();
            }
            for (KeyRef input : traits.inputs()) {
                bytes += OVERHEAD + input.key().length();
            }
        }
        return bytes;
    }
}
