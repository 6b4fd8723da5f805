package io.mpreg.engine.cluster.spi;

/** The receiver of one type of frame. */
@FunctionalInterface
public interface FrameHandler {
    /**
     * Handles a frame without blocking. The bytes are valid during the call; calls are serial per
     * sender.
     */
    void handle(Member from, byte[] bytes, int offset, int length);
}
