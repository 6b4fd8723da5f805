package io.mpreg.client.connection;

import java.util.concurrent.CompletionStage;

/** A registration that the node keeps only while the client is connected. */
public interface Restorable {

    /** Registers again on a new link. */
    CompletionStage<?> restore();

    /** Returns a name for the log, such as {@code subscription 'c1'}. */
    String name();
}
