package io.mpreg.engine.registry.state;

import io.mpreg.engine.cluster.spi.ReleaseLevel;
import io.mpreg.engine.registry.spi.Definition;
import io.mpreg.engine.registry.spi.DefinitionKind;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;

/**
 * The release level as a definition. Release 0.4.0 has stored none. It is untracked, so no deletion
 * can name it, and of two that meet the higher one stays.
 */
public final class LevelRecord {
    public static final DefinitionKind KIND =
            new DefinitionKind(
                    "release-level",
                    (present, arriving) ->
                            BinaryWriter.record(read(present).max(read(arriving))::write));
    public static final DefinitionKey KEY = new DefinitionKey(KIND.name(), "");

    /** The level of a registry without the record, as a node of 0.5.0 takes it. */
    public static final ReleaseLevel ABSENT = ReleaseLevel.V0_4;

    private LevelRecord() {}

    public static Definition of(ReleaseLevel level, long version) {
        return new Definition(Definition.UNTRACKED, version, BinaryWriter.record(level::write));
    }

    public static ReleaseLevel read(Definition definition) {
        return ReleaseLevel.read(BinaryReader.record(definition.value()));
    }
}
