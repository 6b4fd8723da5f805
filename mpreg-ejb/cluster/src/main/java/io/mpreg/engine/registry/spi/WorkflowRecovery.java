package io.mpreg.engine.registry.spi;

import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The note that the replicated workflows have gone on from a copy that may lack their latest
 * records. Its value is the cluster's time of the last such recovery, in milliseconds.
 */
public final class WorkflowRecovery {
    private static final DefinitionKind KIND = DefinitionKind.of("workflow recovery");
    private static final String KEY = "last";

    private WorkflowRecovery() {}

    /** Returns the time of the last one; 0 if there was none. */
    public static long last(Registry registry) {
        return registry.find(KIND, KEY)
                .map(note -> BinaryReader.record(note.value()).fixed())
                .orElse(0L);
    }

    public static CompletableFuture<?> note(Registry registry, long millis) {
        return registry.maintain(
                KIND, KEY, present -> Optional.of(BinaryWriter.record(out -> out.fixed(millis))));
    }
}
