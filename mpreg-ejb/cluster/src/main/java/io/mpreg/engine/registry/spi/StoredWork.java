package io.mpreg.engine.registry.spi;

import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;

/**
 * The mark of a node that has the only copy of workflows or results, with the node's id as its key.
 * No timer makes the cluster forget such a node, because its ids could then run again.
 *
 * @param millis the time of its absence after which all of it has expired
 */
public record StoredWork(long millis) {
    public static final DefinitionKind KIND = DefinitionKind.of("workflow ids");

    /**
     * The mark of a node that may have open workflows. It is the only one that 0.4.0 has stored.
     */
    public static final StoredWork OPEN = new StoredWork(Long.MAX_VALUE);

    public static StoredWork of(Definition mark) {
        return mark.value().length == 0
                ? OPEN
                : new StoredWork(BinaryReader.record(mark.value()).fixed());
    }

    public byte[] toBytes() {
        return equals(OPEN) ? new byte[0] : BinaryWriter.record(out -> out.fixed(millis));
    }
}
