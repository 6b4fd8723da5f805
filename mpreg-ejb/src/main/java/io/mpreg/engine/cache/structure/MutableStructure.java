package io.mpreg.engine.cache.structure;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Payload;
import io.mpreg.api.cache.StructureType;
import org.jspecify.annotations.Nullable;

/**
 * The content of an entry that is a data structure, in the form that operations work on. It passes
 * from an entry to the one that a change makes of it, so that a change costs what it changes; the
 * JSON of the whole is written when somebody reads it.
 *
 * <p><b>Threads.</b> Changed under the stripe of its key, read by any number of threads.
 */
public final class MutableStructure {

    /** About how many bytes of heap an element takes besides its text. */
    private static final int ELEMENT = 120;

    private final StructureType type;
    private final Structure structure;
    private @Nullable Object state;
    private long size;
    private int bytes;
    private @Nullable Payload payload;

    /**
     * @param before the JSON of the structure; null for one that is not there
     * @throws io.mpreg.api.MpregRequestException if it is no such structure
     */
    public MutableStructure(StructureType type, @Nullable Payload before) {
        this.type = type;
        this.structure = Structure.of(type);
        Object tree = before == null ? null : JsonTrees.tree(before);
        if (before != null && tree == null) {
            throw MpregRequestException.field("type", "the entry is null, not a " + type);
        }
        this.state = structure.state(tree);
        this.bytes = before == null ? 2 : before.size();
        this.payload = before;
    }

    public StructureType type() {
        return type;
    }

    /** Carries out an operation. What it yields is to be used before the next one. */
    public synchronized StructureOutcome apply(String operation, StructureArguments arguments) {
        StructureOutcome step = structure.apply(state, operation, arguments);
        size = step.size();
        if (step.changed()) {
            state = step.state();
            bytes = Math.max(2, bytes + step.grown());
            payload = null;
        }
        return step;
    }

    /** The JSON of the structure. */
    public synchronized Payload payload() {
        Payload written = payload;
        if (written == null) {
            written = JsonTrees.payload(structure.tree(state));
            bytes = written.size();
            payload = written;
        }
        return written;
    }

    /** About how many bytes the JSON has. */
    public synchronized int bytes() {
        return bytes;
    }

    /** About how many bytes of heap the structure takes. */
    public synchronized int heap() {
        return (int) Math.min(Integer.MAX_VALUE / 2, 2L * bytes + size * ELEMENT);
    }
}
