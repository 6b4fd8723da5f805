package io.mpreg.engine.journal.disk;

import java.io.IOException;

/** A file of an open journal was deleted or replaced, so nothing written to it will be found. */
public final class MissingFileException extends IOException {

    private static final long serialVersionUID = 1L;

    public MissingFileException(String file) {
        super(file + " was deleted or replaced while the node was running");
    }
}
