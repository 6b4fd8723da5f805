package io.mpreg.engine.cache.store;

import io.mpreg.api.Payload;
import io.mpreg.engine.cache.spi.KeyRef;
import io.mpreg.engine.cache.structure.MutableStructure;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One writing of one key. Compared by identity: another writing of the same key is another entry.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
public final class RegionEntry extends EntryReadFields {

    /** The region of an entry, as far as a store needs to know it. */
    public interface Owner {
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
    private final EntryAttributes attributes;
    private boolean refreshing;
    private final int size;
    private final int heap;
    private final @Nullable MutableStructure structure;

    public RegionEntry(
            Owner owner,
            String key,
            Payload value,
            long version,
            long millis,
            EntryAttributes attributes) {
        this(owner, key, value, null, version, millis, attributes);
    }

    /** An entry that is a data structure. */
    public RegionEntry(
            Owner owner,
            String key,
            MutableStructure structure,
            long version,
            long millis,
            EntryAttributes attributes) {
        this(owner, key, null, structure, version, millis, attributes);
    }

    private RegionEntry(
            Owner owner,
            String key,
            @Nullable Payload value,
            @Nullable MutableStructure structure,
            long version,
            long millis,
            EntryAttributes attributes) {
        super(value, attributes.expires());
        this.structure = structure;
        this.owner = owner;
        this.key = key;
        this.version = version;
        this.createdMillis = millis;
        this.attributes = attributes;
        // As they are now: a structure goes on to the entry that a change makes of this one.
        this.size = value == null ? structure.bytes() : value.size();
        this.heap = estimateHeap(value == null ? structure.heap() : size, value);
    }

    @Override
    Payload encode() {
        return Objects.requireNonNull(structure, "structure").payload();
    }

    /** The structure that it is, in the form that operations work on; null if it has none. */
    public @Nullable MutableStructure structure() {
        return structure;
    }

    public Owner owner() {
        return owner;
    }

    public KeyRef id() {
        return new KeyRef(owner.name(), key);
    }

    public String key() {
        return key;
    }

    public long version() {
        return version;
    }

    public long createdMillis() {
        return createdMillis;
    }

    public EntryAttributes attributes() {
        return attributes;
    }

    /** What it counts against the limit in bytes. */
    public int bytes() {
        return attributes.weight() == EntryAttributes.BY_SIZE ? size : attributes.weight();
    }

    /** Claims to load it anew; false if somebody does already. */
    public synchronized boolean beginRefresh() {
        boolean mine = !refreshing;
        refreshing = true;
        return mine;
    }

    /** Lets somebody else try. */
    public synchronized void endRefresh() {
        refreshing = false;
    }

    /*
     * An entry with its place in the store takes about 300 bytes besides its key and value, and as
     * much again where other nodes have it too, for each tag and for each input; a deadline 70.
     */
    /** About how many bytes of heap it takes. */
    public int heap() {
        return heap;
    }

    private int estimateHeap(int content, @Nullable Payload value) {
        int bytes = OVERHEAD + key.length() + content;
        if (value != null && value.value().isPresent()) {
            bytes += value.weight();
        }
        if (owner.isReplicated()) {
            bytes += OVERHEAD;
        }
        if (!attributes.isPlain()) {
            bytes += attributes.expires() ? DEADLINE : 0;
            for (String tag : attributes.tags()) {
                bytes += OVERHEAD + tag.length();
            }
            for (KeyRef input : attributes.inputs()) {
                bytes += OVERHEAD + input.key().length();
            }
        }
        return bytes;
    }
}
