package io.mpreg.engine.registry.state;

import io.mpreg.engine.registry.spi.Definition;
import io.mpreg.engine.registry.spi.DefinitionKind;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;

/**
 * The seat of a pair as a definition. Only the leader changes it, and neither a recovery nor an
 * import carries it into another registry.
 *
 * @param token a positive random number that is given out once; 0 without a seat
 * @param outgrown true while a third node takes the seat's place
 */
public record SeatRecord(long token, boolean outgrown) {

    public static final DefinitionKind KIND = DefinitionKind.of("seat");
    public static final DefinitionKey KEY = new DefinitionKey(KIND.name(), "");
    public static final SeatRecord NONE = new SeatRecord(0, false);

    public static SeatRecord of(Definitions state) {
        Definition stored = state.find(KEY);
        if (stored == null) {
            return NONE;
        }
        BinaryReader in = BinaryReader.record(stored.value());
        return new SeatRecord(in.number(), in.flag());
    }

    /** Returns the write that puts this record in the place of the present one. */
    public Definition replacing(Definitions state) {
        Definition present = state.find(KEY);
        return new Definition(
                Definition.UNTRACKED,
                present == null ? 0 : present.version(),
                BinaryWriter.record(out -> out.number(token).flag(outgrown)));
    }
}
