package io.mpreg.engine.registry.spi;

import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The note that other stores may have the ids of a node's workflows, with the node's id as its key.
 * Its value is a stamp of the cluster's clock.
 */
public final class IdReview {
    private static final DefinitionKind KIND = DefinitionKind.of("id review");

    private IdReview() {}

    /** Returns the stamp of a node's note; 0 if it has none. */
    public static long of(Registry registry, String node) {
        return registry.find(KIND, node).map(IdReview::stamp).orElse(0L);
    }

    public static CompletableFuture<?> demand(Registry registry, String node, long stamp) {
        return registry.maintain(
                KIND, node, present -> Optional.of(BinaryWriter.record(out -> out.fixed(stamp))));
    }

    /** Removes a note, unless a later one has replaced it. */
    public static CompletableFuture<?> end(Registry registry, String node, long stamp) {
        return registry.maintain(
                KIND,
                node,
                present -> present.filter(note -> stamp(note) != stamp).map(Definition::value));
    }

    private static long stamp(Definition note) {
        return BinaryReader.record(note.value()).fixed();
    }
}
