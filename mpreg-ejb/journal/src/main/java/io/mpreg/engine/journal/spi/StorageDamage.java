package io.mpreg.engine.journal.spi;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;

/** The two meanings of {@code MPREG-3002}: damaged data, and whole data of a later release. */
public final class StorageDamage {
    /** The detail that marks the latter. */
    public static final String NEWER = "newer";

    private StorageDamage() {}

    /** Returns whether a failure reports damaged data. */
    public static boolean is(Throwable failure) {
        return failure instanceof MpregException known
                && known.code() == ErrorCode.STORAGE_CORRUPT
                && !known.details().containsKey(NEWER);
    }
}
