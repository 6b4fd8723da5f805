package io.mpreg.engine.lock;

import io.mpreg.engine.registry.spi.DefinitionKind;
import io.mpreg.engine.registry.spi.Ledger;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;

/** The one sequence of fences that all locks share, so that a free lock needs no record. */
final class Fences {

    /** Of two sequences, the one that has gone further counts. */
    static final DefinitionKind KIND =
            new DefinitionKind(
                    "fence",
                    (present, arriving) ->
                            (last(arriving.value()) > last(present.value()) ? arriving : present)
                                    .value());

    /** The step after a recovery of the registry, whose copy may lack the latest grants. */
    static final long AFTER_RECOVERY = 1_000_000_000;

    private Fences() {}

    /** Takes the next fence. */
    static long next(Ledger.Batch batch) {
        long next =
                batch.get(KIND, "")
                        .map(
                                stored -> {
                                    BinaryReader in = BinaryReader.record(stored);
                                    return in.number()
                                            + (in.number() == batch.incarnation()
                                                    ? 1
                                                    : AFTER_RECOVERY);
                                })
                        .orElse(1L);
        batch.put(
                KIND, "", BinaryWriter.record(out -> out.number(next).number(batch.incarnation())));
        return next;
    }

    /** Raises the sequence to at least a fence, and returns its last one. */
    static long raise(Ledger.Batch batch, long least) {
        long last = batch.get(KIND, "").map(Fences::last).orElse(0L);
        if (least > last) {
            batch.put(
                    KIND,
                    "",
                    BinaryWriter.record(out -> out.number(least).number(batch.incarnation())));
        }
        return Math.max(last, least);
    }

    private static long last(byte[] stored) {
        return BinaryReader.record(stored).number();
    }
}
