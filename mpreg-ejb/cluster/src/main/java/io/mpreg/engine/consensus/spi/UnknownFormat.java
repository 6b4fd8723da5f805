package io.mpreg.engine.consensus.spi;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.engine.journal.spi.StorageDamage;
import java.util.Map;

/** The failure for replicated data in a format that this version does not know. */
public final class UnknownFormat {
    private UnknownFormat() {}

    public static MpregException of(String what, int found) {
        return MpregException.of(
                ErrorCode.STORAGE_CORRUPT,
                "replicated data has the "
                        + what
                        + " "
                        + found
                        + ", which this node does not know; start the version of MPREG that wrote it",
                Map.of(StorageDamage.NEWER, true));
    }
}
