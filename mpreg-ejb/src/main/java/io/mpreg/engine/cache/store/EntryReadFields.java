package io.mpreg.engine.cache.store;

import io.mpreg.api.Payload;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import org.jspecify.annotations.Nullable;

/*
 * The fields of a superclass lie together and first, so that a read, which finds most entries
 * outside the processor's caches, has to fetch as little as possible.
 */
/**
 * What a read looks at of an entry.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
public abstract class EntryReadFields {

    private static final VarHandle HITS;

    static {
        try {
            HITS = MethodHandles.lookup().findVarHandle(EntryReadFields.class, "hits", long.class);
        } catch (ReflectiveOperationException e) {
            throw new ExceptionInInitializerError(e);
        }
    }

    private final @Nullable Payload value;
    private final boolean expires;
    private volatile boolean orphaned;
    private long hits;

    /**
     * @param value null if it is made when somebody reads it
     */
    EntryReadFields(@Nullable Payload value, boolean ends) {
        this.value = value;
        this.expires = ends;
    }

    public Payload value() {
        Payload known = value;
        return known != null ? known : encode();
    }

    /** The value of one that is made now. */
    abstract Payload encode();

    /** Whether its life ends at a deadline. */
    boolean expires() {
        return expires;
    }

    public long hits() {
        return (long) HITS.getOpaque(this);
    }

    /**
     * Counts a use; of several at the same moment perhaps one, which is enough for metadata.
     *
     * @return about how many there were
     */
    public long hit() {
        long uses = (long) HITS.getOpaque(this) + 1;
        HITS.setOpaque(this, uses);
        return uses;
    }

    /** Whether something that it depends on has left, so that it must not be read any more. */
    public boolean orphaned() {
        return orphaned;
    }

    public void orphan() {
        orphaned = true;
    }
}
