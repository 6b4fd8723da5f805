package io.mpreg.engine.cache.structure;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Payload;
import io.mpreg.api.cache.StructureType;
import org.jspecify.annotations.Nullable;

/**
 * The parsed form of a data structure. It passes from each entry of a key to the next, so a change
 * does not process the whole value. The JSON is written on demand.
 *
 * <p><b>Threads.</b> Changed under the key lock; any thread may read it.
 */
public final class MutableStructure {

    /** The estimated heap overhead of an element in bytes. */
    private static final int ELEMENT = 120;

    private final StructureType type;
    private final Structure structure;
    private @Nullable Object state;
    private long size;
    private int bytes;
    private @Nullable Payload payload;

    /**
     * Parses a structure.
     *
     * @param before its JSON, or null for a new structure
     * @throws io.mpreg.api.MpregRequestException if the JSON has another type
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

    /** Applies an operation. The outcome is valid only until the next operation. */
    public synchronized StructureOutcome apply(String operation, StructureArguments arguments) {
        StructureOutcome step = structure.apply(state, operation, arguments);
        size = step.size();
        if (step.changed()) {
            state = step.state();
            bytes =
                    type == StructureType.COUNTER
                            ? state.toString().length()
                            : Math.max(2, bytes + step.grown());
            payload = null;
        }
        return step;
    }

    /** Returns the JSON of the structure. */
    public synchronized Payload payload() {
        Payload written = payload;
        if (written == null) {
            written = JsonTrees.payload(structure.tree(state));
            bytes = written.size();
            payload = written;
        }
        return written;
    }

    /** Returns the approximate size of the JSON in bytes. */
    public synchronized int bytes() {
        return bytes;
    }

    /** Returns the estimated heap size in bytes. */
    public synchronized int heap() {
        return (int) Math.min(Integer.MAX_VALUE / 2, 2L * bytes + size * ELEMENT);
    }
}
