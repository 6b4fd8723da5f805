package io.mpreg.engine.admin.spi;

/** A response that no thread waits for. */
public interface PendingResponse {
    /** Sends the response when it is ready. It must be called once. */
    void sendTo(ResponseChannel channel);

    /** Ends the wait and its work with a 503, because the client has gone or the server stops. */
    void abandon();
}
