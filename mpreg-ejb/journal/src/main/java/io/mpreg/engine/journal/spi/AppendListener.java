package io.mpreg.engine.journal.spi;

import io.mpreg.api.MpregStorageException;

/**
 * Receives the outcome of an append. Exactly one method is called, once.
 *
 * <p><b>Threads.</b> The writing thread calls listeners in position order within each {@link
 * SyncLevel}. That thread is the journal's writer, or a caller that drives or closes the journal.
 * Writing pauses meanwhile, so a listener should only hand work over. It may append and release
 * through the {@code try} methods, but must not wait for the journal. Its exceptions are logged and
 * ignored.
 */
public interface AppendListener {

    /** A listener that ignores the outcome. */
    AppendListener IGNORED =
            new AppendListener() {
                @Override
                public void onDurable(long position) {}

                @Override
                public void onFailure(MpregStorageException failure) {}
            };

    /** Reports that the record has reached the requested sync level. */
    void onDurable(long position);

    /**
     * Reports that the journal has failed and accepts no more records. This record may or may not
     * exist after a restart.
     */
    void onFailure(MpregStorageException failure);
}
