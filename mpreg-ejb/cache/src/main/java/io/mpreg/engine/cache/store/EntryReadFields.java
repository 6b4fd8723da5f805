package io.mpreg.engine.cache.store;

import static java.lang.invoke.MethodHandles.lookup;

import io.mpreg.api.Payload;
import io.mpreg.engine.memory.FieldHandles;
import java.lang.invoke.VarHandle;
import org.jspecify.annotations.Nullable;

/*
 * The JVM places superclass fields first and together. Most entries are not in the processor's cache, so this layout minimizes the memory that a read fetches.
 */
/**
 * The fields of an entry that every read needs.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public abstract class EntryReadFields {

    private static final VarHandle HITS = FieldHandles.of(lookup(), "hits", long.class);

    private final @Nullable Payload value;
    private final boolean expires;
    private volatile boolean orphaned;

    @SuppressWarnings("UnusedVariable") // accessed through a VarHandle
    private long hits;

    /** Creates the fields; a null value is encoded on demand. */
    EntryReadFields(@Nullable Payload value, boolean ends) {
        this.value = value;
        this.expires = ends;
    }

    public Payload value() {
        Payload known = value;
        return known != null ? known : encode();
    }

    /** Encodes the value on demand. */
    abstract Payload encode();

    /** Returns whether the entry has a deadline. */
    boolean expires() {
        return expires;
    }

    public long hits() {
        return (long) HITS.getOpaque(this);
    }

    /**
     * Counts a hit and returns the total. Concurrent hits may be lost, which is acceptable for
     * metadata.
     */
    public long hit() {
        long uses = (long) HITS.getOpaque(this) + 1;
        HITS.setOpaque(this, uses);
        return uses;
    }

    /** Returns whether an input was evicted or expired, which makes this entry unreadable. */
    public boolean orphaned() {
        return orphaned;
    }

    public void orphan() {
        orphaned = true;
    }
}
