package io.mpreg.engine.admin.spi;

import java.util.concurrent.CompletionStage;

/**
 * The connection of a request that is answered later. The node calls one method at a time, on any
 * thread, and none may block. A stage yields false if the client has gone.
 */
public interface ResponseChannel {
    /**
     * Sends a blank of a JSON body ahead, which fixes the status 200. A client that has closed its
     * connection shows only in the write after the first.
     */
    CompletionStage<Boolean> probe();

    /** Sends the response, or its body after a probe, and ends the request. */
    CompletionStage<Boolean> send(RestResponse response);
}
