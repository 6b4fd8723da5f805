package io.mpreg.client;

import java.util.concurrent.CompletionStage;

/** A registration that the node keeps only while the client is connected. */
interface Restorable {

    /** Registers again on a new link. */
    CompletionStage<?> restore();

    /** Returns a name for the log, such as {@code subscription 'c1'}. */
    String name();
}
