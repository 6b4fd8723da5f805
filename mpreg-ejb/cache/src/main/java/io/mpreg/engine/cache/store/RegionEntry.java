package io.mpreg.engine.cache.store;

import io.mpreg.api.Payload;
import io.mpreg.engine.cache.spi.KeyRef;
import io.mpreg.engine.cache.structure.MutableStructure;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One stored version of a key. Every write creates a new entry; entries compare by identity.
 *
 * <p><b>Threads.</b> Thread-safe.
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
    private static final int ORIGIN = 160;

    private final Owner owner;
    private final String key;
    private final long version;
    private final long createdMillis;
    private final EntryAttributes attributes;
    private boolean refreshing;
    private boolean ended;
    private long sharedAt;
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

    /** Creates an entry for a data structure. */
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
        // Fix the sizes now, because the next entry of the key shares and changes the structure.
        this.size = structure != null ? structure.bytes() : Objects.requireNonNull(value).size();
        this.heap = estimateHeap(structure != null ? structure.heap() : size, value);
    }

    @Override
    Payload encode() {
        return Objects.requireNonNull(structure, "structure").payload();
    }

    /** Returns the parsed data structure, or null for a plain value. */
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

    /** Returns the charge against the region's byte limit. */
    public int bytes() {
        return attributes.weight() == EntryAttributes.BY_SIZE ? size : attributes.weight();
    }

    /** Claims the refresh of this entry; returns false if one is in flight. */
    public synchronized boolean beginRefresh() {
        boolean mine = !refreshing;
        refreshing = true;
        return mine;
    }

    /**
     * Returns true for the first report of this entry's end. Needs the monitor of {@link
     * PendingChanges}.
     */
    boolean markEnded() {
        boolean first = !ended;
        ended = true;
        return first;
    }

    /** Returns the same version of the value with other attributes. Needs the key lock. */
    public RegionEntry with(EntryAttributes next) {
        RegionEntry copy =
                new RegionEntry(
                        owner,
                        key,
                        structure == null ? value() : null,
                        structure,
                        version,
                        createdMillis,
                        next);
        copy.sharedAt = sharedAt;
        return copy;
    }

    /** Allows another refresh. */
    public synchronized void endRefresh() {
        refreshing = false;
    }

    /*
     * An entry and its slot take about 300 bytes besides key and value. Replication, each tag and each input add as much again, and a deadline adds 70.
     */
    /** Returns the estimated heap size in bytes. */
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
            bytes += attributes.origin().isEmpty() ? 0 : ORIGIN;
            for (String tag : attributes.tags()) {
                bytes += OVERHEAD + tag.length();
            }
            for (KeyRef input : attributes.inputs()) {
                bytes += OVERHEAD + input.key().length();
            }
        }
        return bytes;
    }

    /**
     * Returns the time of the hybrid clock up to which the invalidations of peers spare this entry,
     * because they are older than its atomic write; 0 for a copy. Needs the key lock.
     */
    public long sharedAt() {
        return sharedAt;
    }

    public void markShared(long time) {
        sharedAt = time;
    }
}
